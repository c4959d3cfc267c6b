// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Objects;
import java.util.UUID;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.sketch.Marks;
import org.crdt4j.sketch.Sketch;

/**
 * Base class of the handles of sketches. Elements are not stored and cannot be removed. Elements of different kinds differ, so {@code 5}
 * and {@code "5"} are two elements. Thread-safe.
 *
 * @param <T> the sketch
 */
public abstract sealed class SketchHandle<T extends Sketch> extends Handle<Long, ValueChange<Long>>
        permits ReplicatedDistinctCount, ReplicatedBloomFilter {

    private final ReplicatedObject<T, Marks, ValueChange<Long>> object;

    SketchHandle(ReplicatedObject<T, Marks, ValueChange<Long>> object) {
        super(object);
        this.object = object;
    }

    final ReplicatedObject<T, Marks, ValueChange<Long>> object() {
        return object;
    }

    /** Returns the estimated number of different elements that were added, at all replicas. */
    public final long estimate() {
        return current();
    }

    /**
     * Adds a text.
     *
     * @param element the text
     */
    public final void add(String element) {
        Objects.requireNonNull(element, "element");
        object.apply(sketch -> sketch.add(element));
    }

    /**
     * Adds a number.
     *
     * @param element the number
     */
    public final void add(long element) {
        object.apply(sketch -> sketch.add(element));
    }

    /**
     * Adds an identifier.
     *
     * @param element the identifier
     */
    public final void add(UUID element) {
        Objects.requireNonNull(element, "element");
        object.apply(sketch -> sketch.add(element));
    }

    /**
     * Adds a byte array.
     *
     * @param element the bytes; they are not stored
     */
    public final void add(byte[] element) {
        Objects.requireNonNull(element, "element");
        object.apply(sketch -> sketch.add(element));
    }
}
