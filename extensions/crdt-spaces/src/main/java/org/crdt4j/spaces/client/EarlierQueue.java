// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.replica.queue.Reissued;
import org.crdt4j.spaces.replica.queue.Reissued.Move;

/**
 * The way back to the queue as it was before a step reduced a held-back entry. It is stored with the {@link Originals}. If a rule then refuses
 * an entry, the device goes back before it sets that entry aside. The entries get their old numbers again, which is safe because a server
 * stores no earlier upload after it has answered with a refusal.
 *
 * @param undo takes back that step and all later ones
 * @param moves from the events that the entries had before them to those that they have now
 * @param version of the space after the last of these steps
 */
record EarlierQueue(Reissued.Undo undo, List<Move> moves, VersionVector version) {

    private static final int FORMAT = 1;

    /** The way back over no step. */
    static final EarlierQueue NONE = new EarlierQueue(
            new Reissued.Undo(List.of(), CausalContext.empty(), Set.of()), List.of(), VersionVector.empty());

    /** Returns the way back over one more step, given the version before it. */
    EarlierQueue after(Reissued<?> step, VersionVector before) {
        Reissued.Undo last = step.undo().get();
        List<byte[]> pushes = new ArrayList<>(last.replacements());
        pushes.addAll(undo.replacements()); // of two replacements with the same numbers, the later one counts
        Set<String> objects = new HashSet<>(undo.objects());
        objects.addAll(last.objects());
        Map<CausalContext, CausalContext> origins = origins();
        Map<CausalContext, Move> all = new LinkedHashMap<>();
        moves.forEach(move -> all.put(move.from(), move));
        for (Move move : step.moved()) {
            CausalContext from = origins.getOrDefault(move.from(), move.from());
            all.put(from, new Move(from, move.to()));
        }
        return new EarlierQueue(
                new Reissued.Undo(pushes, undo.events().join(last.events()), objects),
                List.copyOf(all.values()),
                before.join(Backlog.lastEventsOf(last.events())));
    }

    /** Returns, for the present events of each entry that has moved, those that it had. */
    Map<CausalContext, CausalContext> origins() {
        Map<CausalContext, CausalContext> origins = new LinkedHashMap<>();
        moves.stream().filter(move -> !move.to().isEmpty()).forEach(move -> origins.put(move.to(), move.from()));
        return origins;
    }

    /** Returns the events that the steps have emptied, and that have their content again afterwards. */
    CausalContext emptied() {
        MutableCausalContext events = new MutableCausalContext();
        moves.forEach(move -> events.addAll(move.from()));
        return events.snapshot();
    }

    /** Returns whether the device can go back. It cannot once a server has a result of the steps, or a later entry may build on one. */
    boolean isWithinReach(Backlog backlog) {
        return undo.events().minus(CausalContext.of(backlog.confirmed)).equals(undo.events())
                && backlog.version.covers(version)
                && backlog.held.stream().noneMatch(Work::isDiscarded)
                && backlog.all().stream()
                        .allMatch(entry -> version.covers(Backlog.lastEventsOf(entry.events()))
                                || Collections.disjoint(entry.objects(), undo.objects()));
    }

    byte[] toBytes() {
        Output out = new Output().count(FORMAT).events(undo.events());
        VersionDiff.between(VersionVector.empty(), version).write(out);
        out.count(undo.objects().size());
        undo.objects().forEach(out::text);
        out.count(moves.size());
        moves.forEach(move -> out.events(move.from()).events(move.to()));
        return out.raw(Entries.pack(undo.replacements())).toBytes();
    }

    static EarlierQueue of(byte[] mark) {
        Input in = new Input(mark);
        if (in.count() != FORMAT) {
            throw new CorruptDataException("the unsent changes were reordered by a newer version of crdt4j");
        }
        CausalContext events = in.events();
        VersionVector version = VersionDiff.read(in).applyTo(VersionVector.empty());
        Set<String> objects = new HashSet<>();
        for (int left = in.count(mark.length); left > 0; left--) {
            objects.add(in.text(mark.length));
        }
        List<Move> moves = new ArrayList<>();
        for (int left = in.count(mark.length); left > 0; left--) {
            moves.add(new Move(in.events(), in.events()));
        }
        return new EarlierQueue(new Reissued.Undo(Entries.unpack(in.rest()), events, objects), moves, version);
    }
}
