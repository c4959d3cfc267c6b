// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.store;

import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.platform.Clocks;
import org.crdt4j.platform.Streams;
import org.jspecify.annotations.Nullable;

/**
 * A store in the heap, for tests. Several {@code Spaces} may share one, as processes share a database, and closing it keeps its content.
 * Listeners are called on the thread that writes, after its commit, so two commits may be reported in either order.
 */
public final class MemoryStore implements Store {
    private final Clock clock;
    private final LongSupplier random;
    private final NavigableMap<String, MemoryLog> logs = new TreeMap<>(MemoryLog.BY_CODE_POINT);
    private final NavigableMap<String, Set<String>> spacesByMark = new TreeMap<>(MemoryLog.BY_CODE_POINT);
    private final Map<Long, MemoryLease> pool = new LinkedHashMap<>();
    private final NavigableMap<Long, Changed> feed = new TreeMap<>();
    private final Map<String, Long> feedPositions = new HashMap<>();
    private final Map<String, Long> feedMillis = new HashMap<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private long feedEnd;

    /** Creates an empty store. */
    public MemoryStore() {
        this.clock = Clock.systemUTC();
        this.random = new SplittableRandom()::nextLong;
    }

    /** Creates an empty store that takes times from the clock, and replica IDs and tags from the generator. */
    public MemoryStore(InstantSource clock, RandomGenerator random) {
        this.clock = Clocks.of(clock);
        this.random = random::nextLong;
    }

    @Override
    public synchronized Lease lease(Duration duration) {
        long replicaId = pool.values().stream()
                .filter(MemoryLease::isFree)
                .map(MemoryLease::identity)
                .findFirst()
                .orElseGet(() -> random.getAsLong() | 1);
        return take(replicaId, duration);
    }

    @Override
    public synchronized Optional<Lease> lease(long replicaId, Duration duration) {
        return Optional.ofNullable(pool.get(replicaId))
                .filter(MemoryLease::isFree)
                .map(free -> take(replicaId, duration));
    }

    @Override
    public synchronized Optional<Lease> leaseIfEnded(long replicaId, Duration duration) {
        return Optional.ofNullable(pool.get(replicaId))
                .filter(last -> last.released)
                .map(ended -> take(replicaId, duration));
    }

    private Lease take(long replicaId, Duration duration) {
        MemoryLease lease = new MemoryLease(replicaId, duration.toMillis());
        pool.put(replicaId, lease);
        return lease;
    }

    @Override
    public synchronized Set<Long> identities() {
        return Set.copyOf(pool.keySet());
    }

    @Override
    public synchronized Log read(String space, long after) {
        return log(space).read(after);
    }

    @Override
    public long size(String space) {
        Log log = read(space, 0);
        Snapshot snapshot = log.snapshot();
        return (snapshot == null ? 0 : snapshot.data().length)
                + log.entries().stream().mapToLong(entry -> entry.data().length).sum();
    }

    @Override
    public synchronized Map<String, Head> heads(Collection<String> spaces) {
        Map<String, Head> heads = new HashMap<>();
        spaces.forEach(space -> heads.put(space, log(space).head()));
        return heads;
    }

    @Override
    public synchronized List<String> list(String prefix, String after, int limit) {
        return Streams.takeWhile(
                        following(logs, prefix, after).entrySet().stream(),
                        each -> each.getKey().startsWith(prefix))
                .filter(each -> each.getValue().head().position() > 0)
                .limit(limit)
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public synchronized List<Changed> feed(long after, int limit) {
        return feed.tailMap(after, false).values().stream().limit(limit).toList();
    }

    @InternalApi
    @Override
    public synchronized QuietFollower.Backlog backlog(String prefix, long after, long upTo) {
        long now = clock.millis();
        long count = 0;
        long oldest = now;
        for (Changed each : feed.subMap(after, false, upTo, true).values()) {
            if (each.space().startsWith(prefix)) {
                count++;
                oldest = Math.min(oldest, feedMillis.getOrDefault(each.space(), now));
            }
        }
        return new QuietFollower.Backlog(count, 0, Duration.ofMillis(now - oldest));
    }

    @InternalApi
    @Override
    public synchronized void reportAgain(String space) {
        if (feedPositions.containsKey(space)) {
            report(space, log(space).head());
        }
    }

    @Override
    public synchronized boolean snapshot(String space, Head head, byte[] data) {
        return log(space).snapshot(head, data);
    }

    @InternalApi
    @Override
    public synchronized boolean snapshot(
            String space, Head head, byte[] data, String mark, byte @Nullable [] expected) {
        return Arrays.equals(mark(space, mark), expected) && snapshot(space, head, data);
    }

    @Override
    public Head delete(String space) {
        Head head = beginGeneration(space);
        listeners.forEach(listener -> listener.changed(space, head.tag(), 0));
        return head;
    }

    @Override
    public boolean delete(String space, Head expected, String otherSpace, Map<String, byte @Nullable []> writes) {
        writes.keySet().forEach(Store::checkName);
        Head head;
        synchronized (this) {
            MemoryLog other = log(otherSpace);
            if (!log(space).head().equals(expected)) {
                return false;
            }
            write(otherSpace, other, writes);
            head = beginGeneration(space);
        }
        listeners.forEach(listener -> listener.changed(space, head.tag(), 0));
        return true;
    }

    private synchronized Head beginGeneration(String space) {
        Head head = new Head(log(space).head().generation() + 1, 0, random.getAsLong());
        log(space).marks.keySet().forEach(mark -> unindex(space, mark));
        logs.put(space, new MemoryLog(head));
        report(space, head);
        return head;
    }

    @Override
    public synchronized byte @Nullable [] mark(String space, String name) {
        return log(space).marks.get(Store.checkName(name));
    }

    @Override
    public synchronized boolean mark(
            String space,
            int generation,
            String name,
            byte @Nullable [] expected,
            Map<String, byte @Nullable []> writes) {
        writes.keySet().forEach(Store::checkName);
        MemoryLog log = log(space);
        if (!Arrays.equals(mark(space, name), expected) || log.head().generation() != generation) {
            return false;
        }
        write(space, log, writes);
        return true;
    }

    @InternalApi
    @Override
    public synchronized boolean mark(
            String space, Head head, String name, byte @Nullable [] expected, Map<String, byte @Nullable []> writes) {
        return (head.position() == 0 || log(space).has(head)) && mark(space, head.generation(), name, expected, writes);
    }

    private void write(String space, MemoryLog log, Map<String, byte @Nullable []> writes) {
        logs.put(space, log);
        for (Map.Entry<String, byte @Nullable []> write : writes.entrySet()) {
            byte[] value = write.getValue();
            if (value == null) {
                log.marks.remove(write.getKey());
                unindex(space, write.getKey());
            } else {
                log.marks.put(write.getKey(), value);
                index(space, write.getKey());
            }
        }
    }

    @Override
    public synchronized List<Mark> marks(String space, String prefix, String after, int limit) {
        return Streams.takeWhile(
                        following(log(space).marks, prefix, after).entrySet().stream(),
                        each -> each.getKey().startsWith(prefix))
                .limit(limit)
                .map(each -> new Mark(space, each.getKey(), each.getValue()))
                .toList();
    }

    @Override
    public synchronized List<Mark> marksNamed(String name, String afterSpace, int limit) {
        Store.checkName(name);
        return following(logs, "", afterSpace).entrySet().stream()
                .flatMap(each -> Stream.ofNullable(each.getValue().marks.get(name))
                        .map(value -> new Mark(each.getKey(), name, value)))
                .limit(limit)
                .toList();
    }

    @InternalApi
    @Override
    public boolean keepsDeadlines() {
        return true;
    }

    @InternalApi
    @Override
    public synchronized List<Mark> marksBetween(String first, String last, int limit) {
        List<Mark> found = new ArrayList<>();
        for (var named : spacesByMark
                .subMap(Store.checkName(first), true, Store.checkName(last), true)
                .entrySet()) {
            for (String space : named.getValue()) {
                if (found.size() >= limit) {
                    return found;
                }
                found.add(new Mark(space, named.getKey(), Objects.requireNonNull(mark(space, named.getKey()))));
            }
        }
        return found;
    }

    private void index(String space, String mark) {
        spacesByMark.computeIfAbsent(mark, name -> new LinkedHashSet<>()).add(space);
    }

    private void unindex(String space, String mark) {
        spacesByMark.computeIfPresent(mark, (name, spaces) -> spaces.remove(space) && spaces.isEmpty() ? null : spaces);
    }

    @Override
    public void signal(String space, byte[] data) {
        Store.checkSpace(space);
        if (data.length > MAX_SIGNAL_BYTES) {
            throw new IllegalArgumentException("a signal has at most " + MAX_SIGNAL_BYTES + " bytes");
        }
        listeners.forEach(listener -> listener.signalled(space, data));
    }

    @Override
    public Subscription listen(Listener listener) {
        listeners.add(listener);
        listener.listening();
        return () -> listeners.remove(listener);
    }

    /** Does nothing, so that others can go on using the store. */
    @Override
    public void close() {}

    private MemoryLog log(String space) {
        MemoryLog log = logs.get(Store.checkSpace(space));
        return log == null ? new MemoryLog(Head.NONE) : log;
    }

    private void report(String space, Head head) {
        feedMillis.put(space, clock.millis());
        Long earlier = feedPositions.put(space, ++feedEnd);
        if (earlier != null) {
            feed.remove(earlier);
        }
        feed.put(feedEnd, new Changed(feedEnd, space, head));
    }

    private static <V> NavigableMap<String, V> following(NavigableMap<String, V> all, String prefix, String after) {
        for (String bound : List.of(prefix, after)) {
            if (!bound.isEmpty()) {
                Store.checkSpace(bound);
            }
        }
        return MemoryLog.BY_CODE_POINT.compare(prefix, after) > 0
                ? all.tailMap(prefix, true)
                : all.tailMap(after, false);
    }

    private final class MemoryLease implements Lease {
        private final long replicaId;
        private final long millis;
        private long expires;
        private boolean released;

        MemoryLease(long replicaId, long millis) {
            this.replicaId = replicaId;
            this.millis = millis;
            expires = clock.millis() + millis;
        }

        boolean isFree() {
            return released || expires < clock.millis();
        }

        @Override
        public long identity() {
            return replicaId;
        }

        @Override
        public Map<String, Head> append(List<Append> batch) throws FencedException {
            return appendTagged(batch, tag -> tag);
        }

        @Override
        public Map<String, Head> append(List<Append> batch, int stamp) throws FencedException {
            return appendTagged(batch, tag -> Head.stamped(tag, stamp));
        }

        private Map<String, Head> appendTagged(List<Append> batch, LongUnaryOperator tagging) throws FencedException {
            if (batch.stream().map(Append::space).distinct().count() < batch.size()) {
                throw new IllegalArgumentException("a batch has a space twice");
            }
            Map<String, Head> heads = commit(batch, tagging);
            for (Append append : batch) {
                Head head = heads.get(append.space());
                if (head != null && !append.changes().isEmpty()) {
                    listeners.forEach(listener -> listener.changed(append.space(), head.tag(), replicaId));
                }
            }
            return heads;
        }

        private Map<String, Head> commit(List<Append> batch, LongUnaryOperator tagging) throws FencedException {
            synchronized (MemoryStore.this) {
                if (released || pool.get(replicaId) != this) {
                    throw new FencedException(!released && !pool.containsKey(replicaId));
                }
                long now = clock.millis();
                long tag = tagging.applyAsLong(random.getAsLong());
                expires = now + millis;
                Map<String, Head> heads = new HashMap<>();
                for (Append append : batch) {
                    MemoryLog log = log(append.space());
                    if (log.head().generation() == append.generation()) {
                        logs.put(append.space(), log);
                        log.append(append, tag, now);
                        append.marks().keySet().forEach(mark -> index(append.space(), mark));
                        heads.put(append.space(), log.head());
                        if (!append.changes().isEmpty()) {
                            report(append.space(), log.head());
                        }
                    }
                }
                return heads;
            }
        }

        @Override
        public void release() {
            synchronized (MemoryStore.this) {
                released = true;
            }
        }

        @Override
        public boolean endPool() {
            synchronized (MemoryStore.this) {
                if (!released && pool.get(replicaId) == this) {
                    pool.clear();
                }
                return true;
            }
        }
    }
}
