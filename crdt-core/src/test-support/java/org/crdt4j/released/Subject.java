// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.ReplicaObjects;

/**
 * A large object that replicas of several versions change at random. Stored data of the releases has these objects, so their names, types
 * and the way they are read must not change.
 *
 * @param fill gives it {@link #SIZE} elements
 * @param change makes one small change
 * @param state encodes its state; empty for an operation-based object, whose handle does not offer that
 * @param mirror subscribes a listener, and returns the value that the listener builds from the changes alone
 */
public record Subject(
        String name,
        Consumer<ReplicaObjects> fill,
        BiConsumer<ReplicaObjects, Random> change,
        Function<ReplicaObjects, Object> read,
        Optional<Function<ReplicaObjects, byte[]>> state,
        Optional<Function<ReplicaObjects, Object>> mirror) {

    /** More than the sizes at which small collections change their representation. */
    public static final int SIZE = 250;

    /** {@return a subject without a state and a mirror} */
    public static Subject of(
            String name,
            Consumer<ReplicaObjects> fill,
            BiConsumer<ReplicaObjects, Random> change,
            Function<ReplicaObjects, Object> read) {
        return new Subject(name, fill, change, read, Optional.empty(), Optional.empty());
    }

    <T extends Crdt<D, C>, D extends Delta<D>, C> Subject encodedAs(CrdtType<T, D, C> type) {
        Function<ReplicaObjects, byte[]> encode = objects ->
                Codec.standard().encode(type, objects.object(name, type).<D>read(live -> live.state()));
        return new Subject(name, fill, change, read, Optional.of(encode), mirror);
    }

    /** {@return this subject with a mirror} */
    public Subject mirroredBy(Function<ReplicaObjects, Object> listener) {
        return new Subject(name, fill, change, read, state, Optional.of(listener));
    }

    static List<String> keys() {
        return IntStream.range(0, SIZE).mapToObj(number -> "k" + number).toList();
    }

    /** Half of the keys are among a few, so that replicas often change the same one. */
    static String key(Random random) {
        return "k" + random.nextInt(random.nextBoolean() ? 4 : 2 * SIZE);
    }
}
