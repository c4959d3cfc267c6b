// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Stability;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.store.Store;

/**
 * Replaces long logs by snapshots. They are made from the store alone, so any process can make them, and they have exactly the changes up to
 * their position. Thread-safe.
 */
final class Snapshots {

    private final Engine engine;
    private final Jobs jobs;

    Snapshots(Engine engine) {
        this.engine = engine;
        jobs = new Jobs(
                engine.threads.snapshots,
                this::make,
                failure -> engine.monitor.failed("a snapshot cannot be made now", failure));
    }

    void request(String space) {
        jobs.request(space);
    }

    private void make(String space) {
        Resident resident = engine.cache.peek(space);
        long tail = resident == null ? 0 : resident.tail();
        Milestones milestones = new Milestones(engine.store, space);
        Reading whole = new Reading(engine.store, space, 0);
        long bytes = whole.snapshotBytes;
        if (Tail.isWorthASnapshot(whole)) {
            List<byte[]> state = stateOf(space, whole, copy -> {
                if (engine.remote == null) { // the log of a device says nothing about what others have seen
                    compact(copy, milestones.stability(whole));
                    milestones.add(whole, copy.version());
                }
            });
            if (engine.archive.snapshot(engine.store, space, whole.head, Entries.pack(state))) {
                engine.monitor.snapshots.increment();
            }
            bytes = Replay.size(state);
        }
        if (resident != null) {
            resident.snapshotMade(tail, bytes);
            compactLoaded(space, whole.head, milestones.stability(whole));
        }
    }

    /* a space that stays loaded never reads the snapshot */
    private void compactLoaded(String space, Store.Head read, Stability stability) {
        if (stability.seenByActive().isEmpty()) {
            return;
        }
        engine.reader.refresh(space);
        Resident resident = engine.cache.acquireIfLoaded(space);
        if (resident == null) {
            return;
        }
        try {
            Store.Head reached = resident.head();
            if (reached.generation() == read.generation() && reached.position() >= read.position()) {
                compact(resident.replica, stability);
            }
        } finally {
            engine.cache.releaseUnused(resident);
        }
    }

    /* texts and counters drop in the second pass what they have found in the first */
    private static void compact(Replica replica, Stability stability) {
        if (!stability.seenByActive().isEmpty() && replica.version().covers(stability.seenByActive())) {
            replica.compact(stability);
            replica.compact(stability);
        }
    }

    /** Returns the state after a log, without compacting it. */
    List<byte[]> stateOf(String space, Reading whole) {
        return stateOf(space, whole, copy -> {});
    }

    /* The log is deleted afterwards, so the state is read back first. */
    private List<byte[]> stateOf(String space, Reading whole, Consumer<Replica> compaction) {
        List<byte[]> state = new ArrayList<>();
        VersionVector version;
        /* The copy lives for a moment only, so it could never wait out a retention. A client has to tell its server of removals. */
        Duration retention = engine.remote == null ? Duration.ZERO : ChronoUnit.FOREVER.getDuration();
        try (Replica copy = engine.settings.replica(space).retention(retention).open()) {
            fill(copy, space, whole);
            compaction.accept(copy);
            byte[] unused = copy.digest(); // drops the empty objects
            version = copy.version();
            copy.messagesSince(VersionVector.empty()).forEachRemaining(state::add);
        }
        try (Replica check = engine.settings.replica(space).open()) {
            String problem = Replay.apply(check, state);
            if (problem != null || !check.version().covers(version)) {
                throw new IllegalStateException("the state of space '" + space + "' cannot be encoded whole"
                        + (problem == null ? "" : ": " + problem));
            }
        }
        return state;
    }

    /** Applies a whole log to a new replica. */
    static void fill(Replica copy, String space, Reading whole) {
        Reading.Refused refused = whole.applyTo(copy);
        if (refused != null) {
            throw new IllegalStateException("space '" + space + "' has an entry after position " + refused.after()
                    + " that is refused here: " + refused.reason());
        }
    }

    boolean isIdle() {
        return jobs.isIdle();
    }
}
