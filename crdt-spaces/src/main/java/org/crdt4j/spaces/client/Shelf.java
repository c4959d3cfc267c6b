// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * The work that was set aside on a device. It is kept in marks of the reserved space, so the deletion of its own space does not reach it. The
 * client's queue makes all changes; any thread may read.
 */
final class Shelf {

    private static final String PREFIX = Secrets.SET_ASIDE;
    private static final String CHANGES = "changes of ";
    private static final int PAGE = 500;

    private final Client client;

    /* the descriptions as they were last read or written; another program may have changed the store since */
    private volatile Map<String, List<Work>> bySpace = Map.of();

    Shelf(Client client) {
        this.client = client;
    }

    /** Reads the descriptions, and shows their number in the reports. */
    void load() {
        Set<String> changed = new HashSet<>(bySpace.keySet());
        read();
        changed.addAll(bySpace.keySet());
        for (String space : changed) {
            Track track = client.tracks.byName.get(space);
            if (track != null) {
                client.rounds.publish(track);
            }
        }
        announce();
    }

    void read() {
        bySpace = stored().stream().collect(Collectors.groupingBy(Work::space));
    }

    /** Synchronises the spaces whose work awaits access, and reports the number of all pieces. */
    void announce() {
        client.overview.setAside(bySpace.values().stream().mapToInt(List::size).sum());
        for (String space : bySpace.keySet()) {
            if (awaitsAccess(space) && !client.tracks.byName.containsKey(space)) {
                client.use(space);
            }
        }
    }

    private List<Work> stored() {
        Store store = client.spaces.deviceStore();
        List<Work> all = new ArrayList<>();
        List<Store.Mark> page = store.marks(Secrets.SPACE, PREFIX, "", PAGE);
        page.forEach(mark -> all.add(Work.of(mark)));
        while (page.size() == PAGE) {
            page = store.marks(Secrets.SPACE, PREFIX, page.get(PAGE - 1).name(), PAGE);
            page.forEach(mark -> all.add(Work.of(mark)));
        }
        all.sort(Comparator.comparing(Work::time));
        return all;
    }

    int count(String space) {
        return bySpace.getOrDefault(space, List.of()).size();
    }

    boolean awaitsAccess(String space) {
        return bySpace.getOrDefault(space, List.of()).stream().anyMatch(Work::awaitsAccess);
    }

    /** Returns all work that the store has now, oldest first. */
    List<SetAsideWork> list() {
        Store unused = client.spaces.store(); // throws once the spaces are closed
        return stored().stream()
                .<SetAsideWork>map(work -> new Entry(this, work))
                .toList();
    }

    /**
     * Stores changes of a space that the server does not have.
     *
     * @param key a repeated call with the same key replaces the work
     * @param base the version on which the changes were made
     */
    void keep(String space, long key, SyncReason reason, VersionVector base, List<byte[]> messages) {
        Track track = client.tracks.byName.get(space);
        keep(space, key, reason, track == null ? -1 : track.cursor.signed().generation(), base, messages);
    }

    /** Like the other form, for changes of some generation of the space at the server. */
    void keep(String space, long key, SyncReason reason, int generation, VersionVector base, List<byte[]> messages) {
        Set<String> objects;
        try (Replica reader = client.spaces.settings().replica(space).open()) {
            objects = ReplicaLog.of(reader).objectsIn(messages);
        }
        if (objects.isEmpty()) {
            return;
        }
        String mark = PREFIX + UUID.nameUUIDFromBytes((key + " " + space).getBytes(StandardCharsets.UTF_8));
        Instant now = client.device.instant().truncatedTo(ChronoUnit.MILLIS);
        Work work = new Work(mark, space, reason, now, generation, base, objects);
        write(mark, work.toBytes(), Entries.pack(messages));
        Client.LOGGER.log(Level.INFO, "unsent changes of space ''{0}'' were set aside: {1}", space, reason.message());
    }

    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    private void write(String mark, byte @Nullable [] description, byte @Nullable [] changes) {
        Store store = client.spaces.deviceStore();
        Map<String, byte @Nullable []> writes = new HashMap<>();
        writes.put(mark, description);
        writes.put(CHANGES + mark, changes);
        boolean isWritten = false;
        while (!isWritten) {
            isWritten =
                    store.mark(Secrets.SPACE, Secrets.generation(store), mark, store.mark(Secrets.SPACE, mark), writes);
        }
        load();
    }

    void discard(Work work) {
        write(work.mark(), null, null);
    }

    private byte @Nullable [] changesOf(Work work) {
        return client.spaces.deviceStore().mark(Secrets.SPACE, CHANGES + work.mark());
    }

    /**
     * Puts the work that awaits access back into its space, which the user may write again.
     *
     * @param generation of the space at the server
     * @return the work that is to be {@linkplain #discard discarded} once the device has stored the space
     */
    List<Work> putBack(Track track, LoadedSpace loaded, int generation) {
        List<Work> returned = new ArrayList<>();
        for (Work work : bySpace.getOrDefault(track.space, List.of())) {
            byte[] changes = work.awaitsAccess() ? changesOf(work) : null;
            if (changes == null) {
                continue;
            }
            if (work.generation() >= 0 && work.generation() != generation) {
                SyncReason reason = work.generation() < generation ? Reasons.DELETED : Reasons.RESTORED;
                write(work.mark(), work.withReason(reason).toBytes(), changes);
            } else if (OwnDefaults.hasRival(loaded, Entries.unpack(changes))) {
                write(work.mark(), work.withReason(OwnDefaults.RIVAL).toBytes(), changes);
            } else if (loaded.replica().version().covers(work.base())) {
                track.edited(); // first, so that the status is never STORED while the space shows the changes
                if (loaded.receive(Entries.unpack(changes)) == null) {
                    returned.add(work);
                }
            }
        }
        return returned;
    }

    private ReplicaObjects read(Work work) {
        Store unused = client.spaces.store(); // throws once the spaces are closed
        byte[] changes = changesOf(work);
        if (changes == null) {
            throw new IllegalStateException("this work of space '" + work.space()
                    + "' is no longer set aside: it was discarded, or has returned to its space");
        }
        Replica copy = client.spaces.settings().replica(work.space()).open();
        ReplicaLog log = ReplicaLog.of(copy);
        log.skipTo(work.base());
        for (byte[] message : Entries.unpack(changes)) {
            String problem = Replay.apply(log::importOne, message);
            if (problem != null) {
                Client.LOGGER.log(
                        Level.WARNING, "work of space ''{0}'' cannot be read whole: {1}", work.space(), problem);
            }
        }
        return copy;
    }

    private record Entry(Shelf shelf, Work work) implements SetAsideWork {

        @Override
        public String space() {
            return work.space();
        }

        @Override
        public SyncReason reason() {
            return work.reason();
        }

        @Override
        public Instant time() {
            return work.time();
        }

        @Override
        public Set<String> objects() {
            return Collections.unmodifiableSet(work.objects());
        }

        @Override
        public ReplicaObjects read() {
            return shelf.read(work);
        }

        @Override
        public void discard() {
            shelf.client.call("discard", () -> {
                shelf.discard(work);
                return true;
            });
        }

        @Override
        public String toString() {
            return "changes of " + objects() + " in space '" + space() + "', set aside at " + time() + ": "
                    + reason().message();
        }
    }
}
