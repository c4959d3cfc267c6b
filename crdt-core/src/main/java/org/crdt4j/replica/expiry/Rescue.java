// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.Revival;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.replica.expiry.ExpiryLog.Kind;
import org.crdt4j.replica.expiry.ExpiryLog.Note;
import org.crdt4j.replica.listen.Listeners;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.Updates;

/** Brings back the content of objects that another replica has expired without knowing a change of this one. */
final class Rescue {

    /* The writer is the one replica that is sure to have both the old content and the reason to keep it when the deletion arrives. So it keeps
     * the store from before each join until it knows whether that was an expiry. Of several writers that know of each other, the least identity
     * acts at once and the others only if it does not. If two have acted after all, the greater one takes its counts back. */

    private static final int STORES_PER_OBJECT = 64;
    private static final int MAX_REVIVED = 4_096;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /* more undecided objects than these are not visited after each message of a long answer */
    private static final int FEW = 256;

    /* an object before a join, and the replica's version then */
    private record Before(DotStore<?> store, VersionVector clock, VersionVector version) {

        boolean reflects(VersionVector events) {
            return clock.covers(events) || clock.join(version).covers(events);
        }
    }

    private record Due(Before before, Note deletion, long at) {}

    private record Revived(Due due, Revival revival, ReplicaId by) {}

    private final ReplicaState state;
    private final Updates updates;
    private final Listeners listeners;
    private final ExpiryLog log;

    /* the latest store first */
    private final Map<ObjectEntry<?, ?, ?>, Deque<Before>> undecided = new LinkedHashMap<>();
    private final Map<ObjectEntry<?, ?, ?>, Due> due = new LinkedHashMap<>();
    private final Map<ObjectEntry<?, ?, ?>, Revived> revived = new LinkedHashMap<>();
    private boolean hasNewNotes;
    private long decidedAt;

    Rescue(ReplicaState state, Updates updates, Listeners listeners, ExpiryLog log) {
        this.state = state;
        this.updates = updates;
        this.listeners = listeners;
        this.log = log;
    }

    /** Must be called before an object with a time to live is joined. */
    void beforeJoin(ObjectEntry<?, ?, ?> entry) {
        if (entry instanceof DottedEntry<?, ?, ?> && entry.clock().max(state.id()) > 0 && !entry.isEmpty()) {
            Deque<Before> stores = undecided.computeIfAbsent(entry, first -> new ArrayDeque<>(1));
            if (stores.size() == STORES_PER_OBJECT) {
                stores.removeLast();
            }
            stores.addFirst(
                    new Before((DotStore<?>) entry.content(), entry.clock().vector(), state.version()));
        }
    }

    void notesChanged() {
        hasNewNotes = true;
    }

    /** Does what is due; the grace keeps the writers apart that wait for another one. */
    void run(long now, long grace) {
        if (!undecided.isEmpty()
                && (undecided.size() <= FEW || state.beyond().isEmpty() || now - decidedAt >= PATIENCE_NANOS)) {
            decidedAt = now;
            undecided.entrySet().removeIf(each -> decide(each.getKey(), each.getValue(), now, grace));
        }
        if (!due.isEmpty()) {
            due.entrySet().stream()
                    .filter(each -> each.getValue().at <= now)
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(entry -> revive(entry, due.remove(entry)));
        }
        if (hasNewNotes) {
            hasNewNotes = false;
            revived.entrySet().removeIf(each -> settle(each.getKey(), each.getValue()));
        }
    }

    /* returns false if a note or the end of an answer may still come */
    private boolean decide(ObjectEntry<?, ?, ?> entry, Deque<Before> stores, long now, long grace) {
        VersionVector clock = entry.clock().vector();
        if (!state.version().covers(clock)) {
            return false;
        }
        List<Note> deletions = log.notes(entry.name(), Kind.DELETED);
        Due first = null; // several replicas may have deleted the object
        for (Before before : stores) {
            for (Note deletion : deletions) {
                boolean isMissed = !hasExpired(before, deletion, deletions) && isConcurrent(before, deletion);
                boolean hasArrived = state.version().covers(deletion.event());
                if (isMissed && !hasArrived && clock.equals(before.clock)) {
                    return false; // a scan removes content before its end brings the event
                }
                if (isMissed && hasArrived && (first == null || first.before.reflects(deletion.event()))) {
                    first = new Due(before, deletion, isFirst(before, deletion) ? now : now + PATIENCE_NANOS + grace);
                }
            }
        }
        if (first != null) {
            due.putIfAbsent(entry, first);
        }
        return true;
    }

    /* by this deletion, or by another one of the same content, such as this replica's own */
    private static boolean hasExpired(Before before, Note deletion, List<Note> all) {
        return all.stream()
                .anyMatch(other -> other.expired().covers(deletion.expired()) && before.reflects(other.event()));
    }

    /* A replica that lacked changes of the expired object could bring back what these have removed. */
    private boolean isConcurrent(Before before, Note deletion) {
        return before.clock.get(state.id()) > deletion.expired().get(state.id()) && before.reflects(deletion.expired());
    }

    private boolean isFirst(Before before, Note deletion) {
        return before.clock.origins().stream()
                .noneMatch(writer -> writer.compareTo(state.id()) < 0
                        && before.clock.get(writer) > deletion.expired().get(writer));
    }

    private void revive(ObjectEntry<?, ?, ?> entry, Due what) {
        if (!state.objects().contains(entry) || !revivers(entry, what).isEmpty() || isEmptiedSince(entry, what)) {
            return;
        }
        Revival revival = new Revival(what.deletion.expired(), state.id());
        long eventBefore = state.identity().lastEvent();
        apply(entry, what, revival);
        if (state.identity().lastEvent() > eventBefore) {
            log.revived(entry.name(), what.deletion);
        }
        if (revival.hasCounted()) {
            revived.put(entry, new Revived(what, revival, state.id()));
            if (revived.size() > MAX_REVIVED) {
                revived.remove(revived.keySet().iterator().next());
            }
        }
    }

    /* the application has seen the concurrent change, and has deleted it too */
    private boolean isEmptiedSince(ObjectEntry<?, ?, ?> entry, Due what) {
        VersionVector known = log.notes(entry.name(), Kind.DELETED).stream()
                .map(Note::event)
                .reduce(what.before.clock.join(what.before.version), VersionVector::join);
        return !known.covers(entry.clock().vector()) && entry.hold(live -> ((CausalCrdt<?, ?>) live).isVacant());
    }

    private List<ReplicaId> revivers(ObjectEntry<?, ?, ?> entry, Due what) {
        return log.notes(entry.name(), Kind.REVIVED).stream()
                .filter(note -> note.expired().equals(what.deletion.expired()))
                .map(note -> note.event().origins().get(0))
                .toList();
    }

    /* returns false while another replica may still turn out to have done the same */
    private boolean settle(ObjectEntry<?, ?, ?> entry, Revived own) {
        List<ReplicaId> revivers = revivers(entry, own.due);
        if (revivers.isEmpty() || !own.by.equals(state.id()) || !state.objects().contains(entry)) {
            return true;
        }
        boolean isSecond = revivers.stream().anyMatch(other -> other.compareTo(own.by) < 0);
        if (isSecond) {
            apply(entry, own.due, own.revival.takingBack());
        }
        return isSecond;
    }

    private void apply(ObjectEntry<?, ?, ?> entry, Due what, Revival revival) {
        updates.update(entry, live -> {
            listeners.changesAreLocal(false); // an editor has not made these changes, and has to show them
            revive((CausalCrdt<?, ?>) live, what.before.store, revival);
        });
    }

    @SuppressWarnings("unchecked") // it is an earlier store of this object
    private static <S extends DotStore<S>> void revive(CausalCrdt<S, ?> live, DotStore<?> earlier, Revival revival) {
        live.revive((S) earlier, revival);
    }
}
