// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.replica.host.OwnChanges;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.host.SharedLog;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncReason;

/**
 * A piece of work as the application has listed it. Each step stores its work by itself, and consecutive refusals with one reason are the parts
 * of one series. They are joined only for reading, so a step never writes earlier work again. An instance has the parts that existed when it
 * was listed, so that discarding it deletes nothing that the user could not read in it.
 *
 * @param parts oldest first
 */
record ListedWork(Client client, List<Work> parts) implements SetAsideWork {

    /** Returns the pieces of some work that is sorted by its age, in the order of their last parts. */
    static List<SetAsideWork> of(Client client, List<Work> listed) {
        Map<Object, List<Work>> pieces = new LinkedHashMap<>();
        for (Work work : listed) {
            List<Work> earlier = pieces.remove(pieceOf(work));
            List<Work> parts = earlier == null ? new ArrayList<>() : earlier;
            parts.add(work);
            pieces.put(pieceOf(work), parts);
        }
        return pieces.values().stream()
                .<SetAsideWork>map(parts -> new ListedWork(client, parts))
                .toList();
    }

    /** Returns the number of those pieces. */
    static int count(List<Work> listed) {
        return listed.isEmpty()
                ? 0
                : (int) listed.stream().map(ListedWork::pieceOf).distinct().count();
    }

    /* Two programs on one store may give the same number to work of different spaces. */
    private static Object pieceOf(Work work) {
        long series = work.series();
        return series == 0 ? work.mark() : List.of(work.space(), series);
    }

    /** Returns the series that a refusal continues, given the work that its space has. */
    static Optional<Long> seriesAfter(List<Work> listed, int generation, SyncReason reason) {
        return listed.stream()
                .filter(work -> !work.isHeldBack())
                .max(Comparator.comparingLong(Work::number))
                .filter(last -> last.series() > 0
                        && last.generation() == generation
                        && last.reason().equals(reason))
                .map(Work::series);
    }

    private Work last() {
        return parts.get(parts.size() - 1);
    }

    @Override
    public String space() {
        return last().space();
    }

    @Override
    public SyncReason reason() {
        return last().reason();
    }

    @Override
    public Instant time() {
        return last().time();
    }

    @Override
    public Set<String> objects() {
        Set<String> objects = new TreeSet<>();
        parts.forEach(part -> objects.addAll(part.objects()));
        return Collections.unmodifiableSet(objects);
    }

    @Override
    public ReplicaObjects read() {
        Store unused = client.spaces.store(); // throws once the spaces are closed
        Replica copy = client.spaces.settings().replica(space()).open();
        List<List<byte[]>> left = readableParts(copy);
        if (left.isEmpty()) {
            copy.close();
            throw new IllegalStateException(
                    "this work of space '" + space()
                            + "' is no longer set aside: it was discarded, has returned to its space, or has become a part of newer work");
        }
        ReplicaHost host = ReplicaHost.of(copy);
        List<byte[]> messages = left.size() == 1 ? left.get(0) : host.unsent().joined(left);
        SharedLog log = host.log();
        log.skipTo(last().base());
        for (byte[] message : messages) {
            String problem = Replay.apply(log::importOne, message);
            if (problem != null) {
                Client.LOGGER.log(Level.WARNING, "work of space ''{0}'' cannot be read whole: {1}", space(), problem);
            }
        }
        return copy;
    }

    /* The application may have discarded the first parts through an earlier list. */
    private List<List<byte[]>> readableParts(Replica reader) {
        List<List<byte[]>> left = new ArrayList<>();
        for (Work part : parts) {
            byte[] changes = client.setAsideStore.changesOf(part);
            byte[] surroundings = client.setAsideStore.surroundingsOf(part);
            if (changes != null && surroundings != null) {
                left.add(OwnChanges.readable(reader, Entries.unpack(changes), Entries.unpack(surroundings)));
            }
        }
        return left;
    }

    @Override
    public void discard() {
        Set<String> marks = parts.stream().map(Work::mark).collect(Collectors.toSet());
        client.call(space(), "discard", () -> {
            client.setAsideStore.discardForApplication(space(), marks);
            return true;
        });
    }

    @Override
    public String toString() {
        return "changes of " + objects() + " in space '" + space() + "', set aside at " + time() + ": "
                + reason().message();
    }
}
