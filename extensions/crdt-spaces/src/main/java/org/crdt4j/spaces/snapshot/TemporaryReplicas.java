// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.snapshot;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.replica.host.ReplicaClasses;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.runtime.Settings;

/** Builds short-lived replicas from what a store has, for snapshots, exports and the history. Thread-safe. */
public final class TemporaryReplicas {

    private final Settings settings;

    public TemporaryReplicas(Settings settings) {
        this.settings = settings;
    }

    /** Returns a new replica with the content of a whole log. */
    public Replica replicaOf(String space, LogRead whole) {
        Replica copy = settings.replica(space).open();
        fill(copy, space, whole);
        return copy;
    }

    /** Returns the state after a log, without compacting it. */
    public List<byte[]> stateOf(String space, LogRead whole) {
        return stateOf(space, whole, copy -> {});
    }

    /** Returns the compacted state after a log. The log is deleted afterwards, so the state is read back first. */
    public List<byte[]> stateOf(String space, LogRead whole, Consumer<Replica> compaction) {
        List<byte[]> state;
        VersionVector version;
        int unreadable;
        /* The copy lives for a moment only, so it could never wait out a retention. */
        try (Replica copy = settings.replica(space).retention(Duration.ZERO).open()) {
            /* A device has to tell its server of removals, also after the database was restored. */
            if (settings.keepsEmptyObjects()) {
                ReplicaHost.of(copy).housekeeping().keepEmptyObjects(Integer.MAX_VALUE);
            }
            fill(copy, space, whole);
            compaction.accept(copy);
            byte[] unused = copy.digest(); // drops the empty objects
            version = copy.version();
            unreadable = copy.unreadable().size();
            state = encode(copy);
        }
        try (Replica check = settings.replica(space).open()) {
            String problem = Replay.apply(check, state);
            if (problem != null
                    || !check.version().covers(version)
                    || check.unreadable().size() > unreadable) {
                throw new IllegalStateException("the state of space '" + space + "' cannot be encoded whole"
                        + (problem == null ? "" : ": " + problem));
            }
        }
        return state;
    }

    /** Returns the whole state of a replica as messages. */
    static List<byte[]> encode(Replica replica) {
        List<byte[]> state = new ArrayList<>();
        ReplicaClasses.uncheckedMessagesSince(replica, VersionVector.empty()).forEachRemaining(state::add);
        return state;
    }

    /** Applies a whole log to a new replica. */
    private static void fill(Replica copy, String space, LogRead whole) {
        LogRead.Refused refused = whole.applyTo(copy);
        if (refused != null) {
            throw new IllegalStateException("space '" + space + "' has an entry after position " + refused.after()
                    + " that is refused here: " + refused.reason());
        }
    }
}
