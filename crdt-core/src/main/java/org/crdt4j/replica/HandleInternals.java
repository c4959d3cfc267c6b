// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ClockWitness;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.internal.ValueRole;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.store.Attachments;
import org.crdt4j.replica.store.Lookup;
import org.crdt4j.replica.write.Admission;
import org.crdt4j.replica.write.Mutator;
import org.jspecify.annotations.Nullable;

/** The methods of handles that other packages of the library need. They stand here so that code completion does not offer them. */
@InternalApi
@SuppressWarnings("exports") // only this module calls the methods that name its inner types
public final class HandleInternals {

    private HandleInternals() {}

    /** Calls {@link Handle#onClose}. */
    public static Subscription onClose(Handle<?, ?> handle, Runnable listener) {
        return handle.onClose(listener);
    }

    /** Calls {@link Handle#current}. */
    public static <V> V current(Handle<V, ?> handle) {
        return handle.current();
    }

    /** Calls {@link ReplicatedDocument#readAny}. */
    public static <T> T readAny(ReplicatedDocument document, Class<T> type) {
        return document.readAny(type);
    }

    /** Calls {@link ReplicatedDocument#findAny}. */
    public static <T> Optional<T> findAny(ReplicatedDocument document, Class<T> type) {
        return document.findAny(type);
    }

    /** Calls {@link ReplicatedDocument#writeAny}. */
    public static void writeAny(ReplicatedDocument document, Object record) {
        document.writeAny(record);
    }

    /** Calls {@link ReplicatedDocument#updateAnyIfPresent}. */
    public static <T> boolean updateAnyIfPresent(ReplicatedDocument document, Class<T> type, UnaryOperator<T> change) {
        return document.updateAnyIfPresent(type, change);
    }

    /** Calls {@link ReplicatedDocument#writeAny}. */
    public static void writeAny(ReplicatedDocument document, Object before, Object after) {
        document.writeAny(before, after);
    }

    /** Calls {@link ReplicatedDocument#updateAny}. */
    public static <T> void updateAny(ReplicatedDocument document, Class<T> type, UnaryOperator<T> change) {
        document.updateAny(type, change);
    }

    /** Calls {@link ReplicatedExpiringMap#withdraw}. */
    public static <K> void withdraw(ReplicatedExpiringMap<K, ?> map, K key) {
        map.withdraw(key);
    }

    /** Calls {@link ReplicatedOperations#acceptRange}. */
    public static <T, O> boolean acceptRange(
            ReplicatedOperations<T, O, ?> handle,
            SourcePartition source,
            long from,
            long to,
            Map<Long, Function<? super T, ? extends O>> events) {
        return handle.acceptRange(source, from, to, events);
    }

    /** Calls {@link ReplicatedOperations#isEdited}. */
    public static boolean isEdited(ReplicatedOperations<?, ?, ?> handle) {
        return handle.isEdited();
    }

    /** Calls {@link ReplicatedOperations#hasData}. */
    public static boolean hasData(ReplicatedOperations<?, ?, ?> handle) {
        return handle.hasData();
    }

    /** Calls {@link ReplicatedObject#lookUp}. */
    public static <T extends Crdt<D, ?>, D extends Delta<D>, V, R> R lookUp(
            ReplicatedObject<T, D, ?> object, Lookup<? super T, V, R> query, Object key) {
        return object.lookUp(query, key);
    }

    /** Calls {@link ReplicatedObject#admission}. */
    public static Admission admission(ReplicatedObject<?, ?, ?> object) {
        return object.admission();
    }

    /** Calls {@link ReplicatedObject#keepIfChangeable}. */
    public static <V> V keepIfChangeable(ReplicatedObject<?, ?, ?> object, V value, ValueRole role) {
        return object.keepIfChangeable(value, role);
    }

    /** Calls {@link ReplicatedObject#shown}. */
    public static <V extends @Nullable Object> V shown(ReplicatedObject<?, ?, ?> object, V stored) {
        return object.shown(stored);
    }

    /** Calls {@link ReplicatedObject#wallMillis}. */
    public static long wallMillis(ReplicatedObject<?, ?, ?> object) {
        return object.wallMillis();
    }

    /** Calls {@link ReplicatedObject#writer}. */
    public static ReplicaId writer(ReplicatedObject<?, ?, ?> object) {
        return object.writer();
    }

    /** Calls {@link ReplicatedObject#clockWitness}. */
    public static ClockWitness clockWitness(ReplicatedObject<?, ?, ?> object) {
        return object.clockWitness();
    }

    /** Calls {@link ReplicatedObject#encode}. */
    public static byte[] encode(ReplicatedObject<?, ?, ?> object, Object value) {
        return object.encode(value);
    }

    /** Calls {@link ReplicatedObject#attachments}. */
    public static Attachments attachments(ReplicatedObject<?, ?, ?> object) {
        return object.attachments();
    }

    /** Calls {@link ReplicatedObject#afterListeners}. */
    public static void afterListeners(ReplicatedObject<?, ?, ?> object, Runnable action) {
        object.afterListeners(action);
    }

    /** Calls {@link ReplicatedObject#apply}. */
    public static <T extends Crdt<D, ?>, D extends Delta<D>> void apply(
            ReplicatedObject<T, D, ?> object, Mutator<T, D> mutator, boolean isShort) {
        object.apply(mutator, isShort);
    }

    /** Runs a query of the library, which sees the stored values. */
    public static <T extends Crdt<D, ?>, D extends Delta<D>, R> R readStored(
            ReplicatedObject<T, D, ?> object, Function<? super T, ? extends R> query) {
        return object.readStored(query);
    }

    /** Runs mutators of the library, which see the stored values. */
    public static <T extends Crdt<D, ?>, D extends Delta<D>> void updateStored(
            ReplicatedObject<T, D, ?> object, Consumer<? super T> mutators) {
        object.updateStored(mutators);
    }
}
