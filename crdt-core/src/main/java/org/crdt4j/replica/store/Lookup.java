// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.function.BiFunction;
import java.util.function.Function;
import org.crdt4j.crdt.Crdt;
import org.jspecify.annotations.Nullable;

/**
 * A query that has the same answer for a live object and for a snapshot of it. An object that is read often {@linkplain Published publishes}
 * that snapshot. It publishes only one, so all lookups of a type use the same function for it.
 *
 * @param snapshot returns an immutable, thread-safe form of the object, without copying a large one
 * @param inObject answers from the live object, for a key
 * @param inSnapshot answers from the snapshot, for a key
 */
public record Lookup<T, V, R>(
        Function<? super T, ?> snapshot, BiFunction<T, Object, R> inObject, BiFunction<V, Object, R> inSnapshot) {

    /** The key for a lookup that needs none. */
    public static final Object NO_KEY = new Object();

    private static final Function<Crdt<?, ?>, ?> VALUE = Crdt::value;

    private record Snapshot(Function<?, ?> maker, Object content) implements Published {}

    /** Returns a lookup whose snapshot is the {@linkplain Crdt#value value} of the object. */
    public static <T extends Crdt<?, ?>, V, R> Lookup<T, V, R> inValue(
            BiFunction<T, Object, R> inObject, BiFunction<V, Object, R> inValue) {
        return new Lookup<T, V, R>(VALUE, inObject, inValue);
    }

    Published snapshotOf(T object) {
        return new Snapshot(snapshot, snapshot.apply(object));
    }

    /** Returns the snapshot if that is what an object has published, and otherwise null. */
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // a function has one class of results
    public @Nullable V snapshotIn(@Nullable Published published) {
        return published instanceof Snapshot found && found.maker == snapshot ? (V) found.content : null;
    }
}
