// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.Replica;
import org.crdt4j.spring.cache.ReplicatedCacheManager;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.springframework.cache.Cache;

/** A hit in the cache of the Spring Boot starter. The floor is Caffeine with the same size and expiry. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 7, time = 1)
@Fork(1)
@State(Scope.Thread)
public class CacheHit {

    private static final int KEYS = 1_024;
    private static final long SIZE = 10_000;
    private static final Duration LIFETIME = Duration.ofMinutes(10);

    private final String[] keys = new String[KEYS];
    private final Replica replica = Replica.builder("cache").open();
    private final Cache ours = new ReplicatedCacheManager(replica, name -> SIZE, name -> LIFETIME).getCache("prices");
    private final com.github.benmanes.caffeine.cache.Cache<Object, Object> plain =
            Caffeine.newBuilder().maximumSize(SIZE).expireAfterWrite(LIFETIME).build();
    private int next;

    /** Loads all keys into both caches. */
    @Setup
    public void fill() {
        for (int index = 0; index < KEYS; index++) {
            String key = "item-" + index;
            keys[index] = key;
            plain.put(key, ours.get(key, () -> key));
        }
    }

    /** Closes the replica. */
    @TearDown
    public void close() {
        replica.close();
    }

    /** Reads a value through Spring's interface. */
    @Benchmark
    public Object ours() {
        return Objects.requireNonNull(ours.get(keys[next++ & (KEYS - 1)])).get();
    }

    /** Reads a value from Caffeine itself. */
    @Benchmark
    public Object caffeine() {
        return Objects.requireNonNull(plain.getIfPresent(keys[next++ & (KEYS - 1)]));
    }
}
