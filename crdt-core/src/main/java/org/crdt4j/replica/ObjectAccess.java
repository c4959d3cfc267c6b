// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.objects.Admission;
import org.jspecify.annotations.Nullable;

/** How a handle reaches its object: in the replica, or in a transaction of it. */
interface ObjectAccess {

    /** Asks one object something, by code of this library that neither waits nor looks at anything else. */
    default <T extends Crdt<D, C>, D extends Delta<D>, C, R> R ask(
            String object, CrdtType<T, D, C> type, Function<? super T, ? extends R> query) {
        return read(object, type, query);
    }

    /** Asks an object something, by whatever code, which may read other objects as well. */
    <T extends Crdt<D, C>, D extends Delta<D>, C, R> R read(
            String object, CrdtType<T, D, C> type, Function<? super T, ? extends R> query);

    <T extends Crdt<D, C>, D extends Delta<D>, C> void update(
            String object, CrdtType<T, D, C> type, Consumer<? super T> mutators);

    /** The same, by mutators of which it is known that the event will be short, and can be sent. */
    default <T extends Crdt<D, C>, D extends Delta<D>, C> void updateSmall(
            String object, CrdtType<T, D, C> type, Consumer<? super T> mutators) {
        update(object, type, mutators);
    }

    /** The same, by code of an application, whose values are checked. */
    <T extends Crdt<D, C>, D extends Delta<D>, C> void updateChecked(
            String object, CrdtType<T, D, C> type, Consumer<? super T> mutators);

    <T extends Crdt<D, C>, D extends Delta<D>, C> void delete(String object, CrdtType<T, D, C> type);

    <T extends Crdt<D, C>, D extends Delta<D>, C> Subscription subscribe(
            String object,
            CrdtType<T, D, C> type,
            @Nullable Consumer<Object> first,
            Consumer<ObjectChange<Object>> listener);

    /** What values have to fulfil that are put into an object. */
    Admission admission(String object);

    /** Refuses what has to be an event of its own, if this is a transaction. */
    void checkSingle();

    /** Waits for rights of a bounded counter, which a transaction cannot. */
    default boolean requestRights(String counter, long amount, Duration timeout) throws InterruptedException {
        throw new IllegalStateException(
                "within an update nothing can be waited for: call requestRights before update(tx -> ...)");
    }
}
