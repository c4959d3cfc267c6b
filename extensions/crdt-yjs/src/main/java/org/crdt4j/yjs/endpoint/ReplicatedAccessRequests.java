// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.RegisterChange;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.access.AccessLog;
import org.crdt4j.threads.Workers;

/**
 * Keeps the requests in an expiring map of the replica. A key is a writer and its running number. So each key has one writer, and no clock
 * decides between two requests.
 *
 * <p>Under the number 0, a writer keeps its last number for much longer than the requests. By that entry, a node that was cut off notices
 * that requests have expired before they have reached it. A replica applies the changes of one writer to one object in their order, so a
 * request that is only late leaves no such gap.
 */
final class ReplicatedAccessRequests implements AccessRequests {

    private static final String PREFIX = "yjs-access/1/";
    private static final long LAST = 0;
    private static final Duration LAST_KEPT = Duration.ofDays(30);

    /* What has expired so soon after the start was written before it, even by a clock that is several minutes wrong. */
    private static final Duration START = Duration.ofMinutes(2);

    private final Replica replica;
    private final String name;
    private final Workers threads;
    private final Consumer<Set<String>> listener;
    private final long startedAt;
    private final long writer = AccessLog.newWriter();
    private final ReplicatedExpiringMap<Map.Entry<Long, Long>, String> requests;
    private final Subscription changes;

    ReplicatedAccessRequests(Replica replica, String prefix, Workers threads, Consumer<Set<String>> listener) {
        this.replica = replica;
        this.name = PREFIX + prefix;
        this.threads = threads;
        this.listener = listener;
        startedAt = replica.tickerNanos();
        requests = replica.expiringMap(name);
        changes = requests.onChange(this::changed);
    }

    @Override
    public void send(String document, Runnable askHere) {
        try {
            replica.update(objects -> {
                ReplicatedExpiringMap<Map.Entry<Long, Long>, String> map = objects.expiringMap(name);
                long number = numberIn(map.get(Map.entry(writer, LAST))) + 1;
                map.put(Map.entry(writer, number), document, AccessLog.KEPT);
                map.put(Map.entry(writer, LAST), Long.toString(number), LAST_KEPT);
            });
            requests.expire(); // a replica without a node does not do that by itself
        } finally {
            askHere.run();
        }
    }

    private static long numberIn(Optional<String> last) {
        return last.map(Long::parseLong).orElse(0L);
    }

    /* The listeners of a replica are not called again, so the work goes to a task that is repeated after a lack of heap. */
    private void changed(ObjectChange<MapChange<Map.Entry<Long, Long>, RegisterChange<String>>> change) {
        boolean isStarting = replica.tickerNanos() - startedAt < START.toNanos();
        threads.after("reading changes of access", Duration.ZERO, () -> {
            Set<String> documents = documentsIn(change.change(), isStarting);
            if (!documents.isEmpty()) {
                listener.accept(documents);
            }
        });
    }

    private Set<String> documentsIn(
            MapChange<Map.Entry<Long, Long>, RegisterChange<String>> change, boolean isStarting) {
        Map<Map.Entry<Long, Long>, RegisterChange<String>> written = new HashMap<>(change.added());
        written.putAll(change.updated());
        written.keySet().removeIf(key -> key.getKey() == writer);
        Set<String> documents = new HashSet<>();
        written.forEach((key, value) -> {
            if (key.getValue() != LAST) {
                value.after().ifPresent(documents::add);
            } else if (!isStarting
                    && LongStream.rangeClosed(numberIn(value.before()) + 1, numberIn(value.after()))
                            .anyMatch(number -> !written.containsKey(Map.entry(key.getKey(), number)))) {
                documents.add(AccessLog.ALL);
            }
        });
        return documents;
    }

    @Override
    public void close() {
        changes.close();
    }
}
