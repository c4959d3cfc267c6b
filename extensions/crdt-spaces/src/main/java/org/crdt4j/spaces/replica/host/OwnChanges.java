// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CrdtException;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.spaces.replica.upload.DotlessChanges;
import org.crdt4j.spaces.replica.upload.Surroundings;
import org.crdt4j.spaces.replica.upload.Uploads;
import org.jspecify.annotations.Nullable;

/**
 * Changes that a client keeps apart from their replica, since the server has not stored them.
 *
 * @param from the version on which they were made
 * @param to the version to which they lead
 * @param objects the sorted names of the changed objects
 * @param messages the changes, for a replica that has the first version
 * @param surroundings what is needed beside them to {@linkplain #readable read them alone}; it is never sent
 */
@InternalApi
public record OwnChanges(
        VersionVector from, VersionVector to, Set<String> objects, List<byte[]> messages, List<byte[]> surroundings) {

    /** No changes. */
    public static final OwnChanges NONE =
            new OwnChanges(VersionVector.empty(), VersionVector.empty(), Set.of(), List.of(), List.of());

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");
    private static final int PART_BYTES = 1 << 20;

    /**
     * What tells the changes from the content that was there before.
     *
     * @param log the messages of the replica, oldest first; it may lack the latest ones
     * @param notes what {@link #notes} has returned for the snapshot in that log; perhaps none
     * @param settings of a replica that can read that log
     */
    @InternalApi
    public record Sources(List<byte[]> log, List<byte[]> notes, ReplicaBuilder settings) {}

    /** Takes all changes beyond a version. Like an {@linkplain Sending#upload upload}, this may make events. */
    public static OwnChanges since(Replica replica, VersionVector from, Sources sources) {
        return ReplicaHost.of(replica).atomically(() -> {
            OwnChanges all = of(replica, from, messagesSince(replica, from, sources), sources);
            VersionVector needed = neededOf(replica, from);
            return new OwnChanges(from.meet(needed), needed, all.objects, all.messages, all.surroundings);
        });
    }

    /*
     * Returns the version of a replica without the last events of a writer that precede the changes and are on no object of the application.
     * No client can bring such events back after a restore, so changes that waited for them would wait forever.
     */
    private static VersionVector neededOf(Replica replica, VersionVector from) {
        VersionVector version = replica.version();
        Map<ReplicaId, Long> last = new HashMap<>();
        version.forEach(last::put);
        last.keySet().removeIf(origin -> version.get(origin) <= from.get(origin));
        for (ObjectEntry<?, ?, ?> entry : replica.parts().state().objects().changedSince(VersionVector.empty())) {
            if (!ObjectNames.isInternal(entry.name())) {
                entry.clock().vector().forEach((origin, event) -> last.merge(origin, event, Math::max));
            }
        }
        return version.meet(VersionVector.copyOf(last));
    }

    /* If the changes cannot be separated, it is better to keep too much than to lose one. */
    private static List<byte[]> messagesSince(Replica replica, VersionVector from, Sources sources) {
        try {
            VersionVector seen = replica.parts().state().received().complete(from);
            return new Uploads(replica.parts())
                    .toKeep(seen, PART_BYTES, sources.log, () -> dotless(replica, seen, sources));
        } catch (CrdtException unreadable) {
            LOGGER.log(
                    Level.WARNING,
                    "{0}: the unsent changes cannot be separated from their objects, so the work that is set aside also has content of others: {1}",
                    replica.name(),
                    unreadable.getMessage());
            return replica.parts().uncheckedDeltasSince(from.meet(neededOf(replica, from)));
        }
    }

    private static DotlessChanges dotless(Replica replica, VersionVector from, Sources sources) {
        List<byte[]> messages = new ArrayList<>(sources.notes);
        messages.addAll(sources.log);
        return new DotlessChanges(
                replica.parts().state().codec(), replica.parts().knownTypes(), from, messages);
    }

    /** Takes entries of the queue that were issued again under a replica ID of their own, before the replica has followed that step. */
    public static OwnChanges ofReissued(Replica replica, VersionVector from, List<byte[]> messages) {
        return ReplicaHost.of(replica).atomically(() -> of(replica, from, messages, null));
    }

    /* The sources are null for a new replica ID, which has no earlier totals. */
    private static OwnChanges of(
            Replica replica, VersionVector from, List<byte[]> messages, @Nullable Sources sources) {
        List<byte[]> found = new ArrayList<>();
        try {
            Surroundings surroundings = surroundings(replica, messages);
            found.addAll(surroundings.outlines(replica.parts().state()));
            if (sources != null && surroundings.hasCounters()) {
                found.addAll(earlierCounts(surroundings, sources, from::covers));
            }
        } catch (CrdtException beyondALimit) { // the changes must be kept in any case
            LOGGER.log(
                    Level.WARNING,
                    "{0}: the work that is set aside has all its changes, but reading it may omit edited items of lists and show the totals of counters: {1}",
                    replica.name(),
                    beyondALimit.getMessage());
        }
        return new OwnChanges(
                from, replica.version(), ReplicaHost.of(replica).log().objectsIn(messages), messages, found);
    }

    /**
     * Returns what a snapshot of a log would lose of the changes beyond a version: the deltas of objects without dots, and the earlier totals
     * of counters. It replaces the earlier notes.
     */
    public static List<byte[]> notes(VersionVector from, Sources sources) {
        try (Replica reader = sources.settings.open()) {
            Surroundings surroundings = surroundings(
                    reader,
                    Surroundings.pushesBeyond(
                            from, sources.log, reader.parts().state().codec()));
            List<byte[]> notes = new ArrayList<>(dotless(reader, from, sources).toMessages());
            notes.addAll(earlierCounts(surroundings, sources, from::covers));
            return notes;
        }
    }

    private static List<byte[]> earlierCounts(Surroundings surroundings, Sources sources, Predicate<Dot> isEarlier) {
        List<byte[]> counts = new ArrayList<>(sources.notes);
        if (surroundings.hasCounters()) {
            try (Replica earlier = sources.settings.open()) {
                surroundings.logBefore(sources.log).forEach(message -> replay(earlier, message));
                counts.addAll(surroundings.earlierCounts(earlier.parts().state(), isEarlier));
            }
        }
        return surroundings.countsIn(counts);
    }

    private static void replay(Replica replica, byte[] message) {
        try {
            Reaction unused = ReplicaHost.of(replica).log().replayOne(message);
        } catch (CrdtException unreadable) {
            LOGGER.log(
                    Level.WARNING,
                    "{0}: an earlier change cannot be read, so work that is set aside may show the totals of its counters: {1}",
                    replica.name(),
                    unreadable.getMessage());
        }
    }

    /**
     * Returns changes in the form in which an empty replica shows them, once it has {@linkplain SharedLog#skipTo skipped} to their first
     * version. Counters have only the amounts of these changes, edited items of lists exist, and operations wait for no others.
     *
     * @param reader lends its codec and its types
     */
    public static List<byte[]> readable(Replica reader, List<byte[]> messages, List<byte[]> surroundings) {
        return surroundings(reader, messages).readable(surroundings);
    }

    private static Surroundings surroundings(Replica replica, List<byte[]> messages) {
        return new Surroundings(replica.parts().state().codec(), replica.parts().knownTypes(), messages);
    }
}
