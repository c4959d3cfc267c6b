// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.crdt4j.replica.message.Message;
import org.crdt4j.spaces.replica.queue.ObjectReplay.Edit;
import org.crdt4j.spaces.replica.queue.ObjectReplay.Issued;
import org.crdt4j.spaces.replica.queue.Verdicts.Outcome;
import org.crdt4j.spaces.replica.queue.Verdicts.Verdict;
import org.jspecify.annotations.Nullable;

/** An entry while the queue is issued again. */
final class QueuedEntry<R> {

    final Message.AnyPush push;
    final CausalContext events;

    /** The objects that it changes, and its edit of each. */
    final List<ObjectReplay> objects = new ArrayList<>(1);

    final List<Edit> edits = new ArrayList<>(1);

    /** The entries that are left out, and without which it has no meaning. */
    final List<QueuedEntry<R>> needs = new ArrayList<>(0);

    /** The number of the entries with content before it in the queue. */
    int place;

    /** Null while it is waiting. */
    @Nullable
    Verdict<R> verdict;

    QueuedEntry(Message.AnyPush push) {
        this.push = push;
        events = CausalContext.ofInterval(push.origin(), push.first(), push.last());
    }

    /** Gives each object its edit. */
    void take(Replays replays) {
        for (Message.Part part : QueueLog.partsOf(push)) {
            ObjectReplay object = replays.of(part.row());
            objects.add(object);
            edits.add(object.take(events, part));
        }
    }

    boolean isIn(DotCover some) {
        return some.covers(push.origin(), push.last());
    }

    boolean is(Outcome outcome) {
        return verdict != null && verdict.outcome == outcome;
    }

    boolean canFollow(Lane lane) {
        return edits.stream().allMatch(edit -> edit.canFollow(lane));
    }

    /** Returns the entry on the present state, which does not change yet. */
    Attempt issue(Lane lane) {
        return new Attempt(edits.stream().map(edit -> edit.issue(lane)).toList());
    }

    /** Returns an event of each entry that has removed what an attempt to hold this one back has lost. */
    List<Dot> removers(Attempt attempt) {
        return IntStream.range(0, edits.size())
                .filter(index -> attempt.edits.get(index).hasLostContent())
                .mapToObj(edits::get)
                .flatMap(edit -> edit.removers().stream())
                .toList();
    }

    /** Returns the objects in which an attempt to hold this entry back has lost content. */
    Set<ObjectReplay> reducedObjects(Attempt attempt) {
        return IntStream.range(0, edits.size())
                .filter(index -> attempt.edits.get(index).hasLostContent())
                .mapToObj(objects::get)
                .collect(Collectors.toSet());
    }

    /** All edits of an entry on the present state. */
    record Attempt(List<Issued> edits) {

        List<Dot> needed() {
            return edits.stream().flatMap(edit -> edit.needed().stream()).toList();
        }

        boolean isPossible() {
            return edits.stream().allMatch(Issued::isPossible);
        }

        boolean hasLostContent() {
            return edits.stream().anyMatch(Issued::hasLostContent);
        }

        /** Returns the parts that are left. */
        List<Message.Part> parts() {
            return edits.stream().map(Issued::part).filter(Objects::nonNull).toList();
        }

        /** Joins the edits into the present state, and returns the parts that are left. */
        List<Message.Part> keep() {
            edits.forEach(edit -> edit.keep().run());
            return parts();
        }
    }
}
