// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.EditStates;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.Stamped;
import org.crdt4j.causality.Timed;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/**
 * One write of an item of a {@link MovableList}. It contains the whole item, which therefore survives a concurrent removal. Value and
 * position have separate timestamps, so a concurrent set and move both take effect.
 *
 * @param <E> the value
 * @param value the value, with the time when it was set
 * @param place the position, with the time of the last move
 */
public record Item<E>(Stamped<E> value, Stamped<Position> place) implements Timed, Reissuable.MapValue<Item<E>> {

    /** Merges concurrent writes. */
    static <E> Item<E> of(DotFun<Item<E>> writes) {
        Item<E> latest = writes.value(0);
        for (int index = 1; index < writes.size(); index++) {
            Item<E> next = writes.value(index);
            latest = new Item<>(later(latest.value, next.value), later(latest.place, next.place));
        }
        return latest;
    }

    /** Merges concurrent writes; returns null if there are none. */
    static <E> @Nullable Item<E> ofAny(@Nullable DotFun<Item<E>> writes) {
        return writes == null || writes.isEmpty() ? null : of(writes);
    }

    /* on equal times the later entry of the DotFun wins, which has the greater dot */
    private static <V> Stamped<V> later(Stamped<V> one, Stamped<V> next) {
        return next.time().compareTo(one.time()) >= 0 ? next : one;
    }

    @Override
    public HybridTimestamp time() {
        return value.time().compareTo(place.time()) > 0 ? value.time() : place.time();
    }

    @Override
    public Item<E> notAfter(HybridTimestamp latest) {
        return new Item<>(value.notAfter(latest), place.notAfter(latest));
    }

    @Override
    @InternalApi
    public DotMap<String, DotFun<Item<E>>> adapted(
            DotMap<String, DotFun<Item<E>>> delta, EditStates<DotMap<String, DotFun<Item<E>>>> at, DeviceEdit edit) {
        return new ItemReissue<>(at, edit).of(delta);
    }

    /** Returns the format. */
    @InternalApi
    public static <E> WireFormat<Item<E>> format() {
        WireFormat<E> values = WireFormat.value();
        WireFormat<Position> places = Position.format();
        return new WireFormat<>() {
            @Override
            public void write(Item<E> item, WireOutput out) {
                write(item.value, values, out);
                write(item.place, places, out);
            }

            private <V> void write(Stamped<V> written, WireFormat<V> format, WireOutput out) {
                V value = written.value();
                if (value == null) {
                    throw new IllegalStateException("an item without a value or a place");
                }
                out.writeTimestamp(written.time());
                format.write(value, out);
            }

            @Override
            public Item<E> read(WireInput in) {
                return new Item<>(read(values, in), read(places, in));
            }

            private <V> Stamped<V> read(WireFormat<V> format, WireInput in) {
                HybridTimestamp time = in.readTimestamp();
                V value = format.read(in);
                if (value == null) {
                    throw WireInput.corrupt("an item without a value");
                }
                return new Stamped<>(time, value);
            }
        };
    }
}
