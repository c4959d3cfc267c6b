// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.growth;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** One run of a scenario at one size. It gives the keys, and notes the time of each job. */
public final class Trial {

    private final int size;
    private final LongSupplier nanos;
    private final Random random = new Random(1);
    private final Map<String, Long> times = new LinkedHashMap<>();

    Trial(int size, LongSupplier nanos) {
        this.size = size;
        this.nanos = nanos;
    }

    public int size() {
        return size;
    }

    /** Returns an element for each number below the size, in another order at each call. */
    public <E> List<E> shuffled(IntFunction<E> element) {
        List<E> all = new ArrayList<>(IntStream.range(0, size).mapToObj(element).toList());
        Collections.shuffle(all, random);
        return all;
    }

    public List<Slot> slots() {
        return shuffled(Slot::of);
    }

    /** Returns short codes such as "b7x", whose hash codes are dense too. */
    public List<String> codes() {
        return shuffled(number -> Integer.toString(number, Character.MAX_RADIX));
    }

    /** Returns a map with the same value for all keys, in their order. */
    public static <K, V> Map<K, V> mapOf(List<K> keys, V value) {
        Map<K, V> entries = new LinkedHashMap<>();
        keys.forEach(key -> entries.put(key, value));
        return entries;
    }

    /** Fails unless a job has had its effect, because a job that does nothing would look fast. */
    public static void expect(Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new IllegalStateException("a job has left " + found + " instead of " + expected);
        }
    }

    public void measure(String job, Runnable work) {
        long start = nanos.getAsLong();
        work.run();
        times.put(job, nanos.getAsLong() - start);
    }

    /** Returns the nanoseconds by job. */
    Map<String, Long> times() {
        return times;
    }
}
