// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Forgotten;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.hooks.OldTraces;
import org.crdt4j.replica.store.InternalSet;
import org.crdt4j.replica.store.Milestone;
import org.crdt4j.replica.store.Milestone.Kind;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.Updates;
import org.crdt4j.set.AddWinsSet;

/** Reads and writes the milestones by which replicas know the age of traces. Guarded by the replica's lock. */
final class Timeline {

    /* Each write adds the present version and the new traces, declares as forgotten what is old enough, and removes what the previous
     * declaration has covered. A replica that was away between two writes misses some traces. It drops them when their object has been
     * at rest for long enough, or records them again. */

    private final ReplicaState state;
    private final Updates updates;
    private final ForgetAfter setting;

    Timeline(ReplicaState state, Updates updates, ForgetAfter setting) {
        this.state = state;
        this.updates = updates;
        this.setting = setting;
    }

    private InternalSet<Milestone> stored() {
        return state.milestones().stored();
    }

    private Stream<Milestone> all(Kind kind) {
        return stored().elements().stream().filter(milestone -> milestone.kind() == kind);
    }

    Forgotten forgotten() {
        return state.milestones().forgotten();
    }

    /** Returns the traces that may be dropped, for one pass. */
    CausalContext takeOldTraces() {
        long until = forgotten().time().millis();
        return traces(millis -> millis <= until).join(state.milestones().takeOldTraces());
    }

    /** Returns the traces whose age is recorded. */
    CausalContext recordedTraces() {
        return traces(millis -> true);
    }

    private CausalContext traces(LongPredicate times) {
        MutableCausalContext traces = new MutableCausalContext();
        all(Kind.TRACES).filter(each -> times.test(each.millis())).forEach(each -> traces.addAll(each.traces()));
        return traces.snapshot();
    }

    /** Returns whether a write at some time would record new events, or declare old ones as forgotten. */
    boolean isWriteDue(long now) {
        return !oldEnough(now).isEmpty() || (!hasRecent(now) && hasNewEvents(now));
    }

    private List<Milestone> oldEnough(long now) {
        return all(Kind.EVENTS)
                .filter(each -> each.millis() <= now - setting.millis() && !isCovered(each))
                .filter(each -> state.version().covers(each.events()))
                .toList();
    }

    private boolean isCovered(Milestone milestone) {
        Forgotten forgotten = forgotten();
        return milestone.millis() <= forgotten.time().millis()
                && (milestone.kind() == Kind.TRACES || forgotten.events().covers(milestone.events()));
    }

    /* A milestone from a clock that is far ahead must not stop the others. */
    private Stream<Milestone> versionsUntil(long now) {
        return all(Kind.EVENTS).filter(each -> each.millis() - now <= setting.step());
    }

    private boolean hasRecent(long now) {
        return versionsUntil(now).anyMatch(each -> now - each.millis() < setting.step());
    }

    /* The writes of milestones do not count, or they would never end. */
    private boolean hasNewEvents(long now) {
        VersionVector recorded = versionsUntil(now)
                .map(each -> state.received().complete(each.events()))
                .reduce(forgotten().events(), VersionVector::join);
        return !recorded.join(stored().clock()).covers(state.version());
    }

    /** Records the present version and the traces that a pass has met, and declares as forgotten what is old enough. */
    void write(long now, OldTraces traces) {
        List<Milestone> added = new ArrayList<>();
        if (hasNewEvents(now)) {
            added.add(Milestone.of(Kind.EVENTS, now, state.received().shortVersion()));
            added.addAll(Milestone.ofTraces(now, traces.found()));
        }
        List<Milestone> old = oldEnough(now);
        List<Milestone> removed = old.isEmpty()
                ? List.of()
                : stored().elements().stream().filter(this::isCovered).toList();
        if (!old.isEmpty()) {
            added.add(declaration(old));
            added.addAll(Milestone.ofTraces(0, traces.stillThere())); // they stay old although their milestones go
        }
        if (added.isEmpty()) {
            return;
        }
        updates.update(stored().entry(AddWinsSet.<String>type()), set -> {
            added.forEach(each -> set.add(each.toText()));
            removed.stream().filter(each -> !added.contains(each)).forEach(each -> set.remove(each.toText()));
        });
    }

    private Milestone declaration(List<Milestone> old) {
        long millis = forgotten().time().millis();
        VersionVector events = forgotten().events();
        for (Milestone each : old) {
            millis = Math.max(millis, each.millis());
            events = events.join(state.received().complete(each.events()));
        }
        return Milestone.of(Kind.FORGOTTEN, millis, state.received().shorten(events, events));
    }
}
