// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;

/**
 * The result of issuing a queue again.
 *
 * @param replacements pushes that take the places of those with the same numbers in the log
 * @param additions pushes of new replica IDs, which follow the log
 * @param emptied the events of the entries that have left their places
 * @param setAside entries that leave the space
 * @param heldBack entries that are held back under a new replica ID, under which the additions have them
 * @param moved all entries that have got a new replica ID
 * @param reductions those among them that could not go up as they were made, and of which later entries have removed some content
 * @param ended the replica IDs of earlier steps whose entries are no longer held back under them
 * @param undo computes what takes the step back
 * @param <R> the reasons of the {@link Verdicts}
 */
@InternalApi
public record Reissued<R>(
        List<byte[]> replacements,
        List<byte[]> additions,
        CausalContext emptied,
        List<Piece<R>> setAside,
        List<Piece<R>> heldBack,
        List<Move> moved,
        List<Reduction<R>> reductions,
        Set<ReplicaId> ended,
        Supplier<Undo> undo) {

    /**
     * What takes a step back.
     *
     * @param replacements the entries that it has replaced as they were before, and an empty event for each addition
     * @param events those of the replacements
     * @param objects the names of the objects that these entries change
     */
    @InternalApi
    public record Undo(List<byte[]> replacements, CausalContext events, Set<String> objects) {}

    /**
     * Entries with one outcome.
     *
     * @param entries the events that they had before the step
     * @param events the events that they have afterwards
     * @param pushes their content on empty objects, only for reading
     */
    @InternalApi
    public record Piece<R>(R reason, CausalContext entries, CausalContext events, List<byte[]> pushes) {}

    /**
     * Entries that have lost content.
     *
     * @param original their whole content, only for reading. It has no pushes if an earlier step has returned it, or if nothing can bring it back
     * @param rest the events of what is left, perhaps none
     * @param removers the events that the entries which remove the content had before the step
     */
    @InternalApi
    public record Reduction<R>(Piece<R> original, CausalContext rest, CausalContext removers) {}

    /**
     * The events of an entry before and after the step.
     *
     * @param to none if nothing is left to send
     */
    @InternalApi
    public record Move(CausalContext from, CausalContext to) {}
}
