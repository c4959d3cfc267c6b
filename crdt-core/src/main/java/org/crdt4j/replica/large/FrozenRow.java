// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.large;

import java.util.Iterator;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.DotLimit;
import org.crdt4j.replica.store.DotlessEntry;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.ObjectEntry;

/** The whole content of a readable object at one moment. It can be encoded later, without a lock, as one row or in pieces. */
public abstract class FrozenRow<V> {

    private final ObjectEntry<?, ?, ?> entry;
    private final WireFormat<V> format;
    private final V content;
    private final V nothing;
    final VersionVector clock;

    private FrozenRow(ObjectEntry<?, ?, ?> entry, WireFormat<V> format, V content, V nothing) {
        this.entry = entry;
        this.format = format;
        this.content = content;
        this.nothing = nothing;
        this.clock = entry.clock().vector();
    }

    /** Takes the present content of an object. The caller holds the replica's lock. */
    public static FrozenRow<?> of(ObjectEntry<?, ?, ?> entry) {
        return entry instanceof DottedEntry<?, ?, ?> dotted ? ofDots(dotted) : ofState((DotlessEntry<?, ?, ?>) entry);
    }

    private static <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> FrozenRow<S> ofDots(
            DottedEntry<T, S, C> object) {
        CausalType<T, S, C> type = object.causalType();
        S store = object.hold(CausalCrdt::frozenStore);
        return new FrozenRow<S>(object, type.storeFormat(), store, type.bottomStore()) {
            @Override
            public boolean hasTooManyDots() {
                return DotLimit.isExceeded(object.batchLimits().partDots(), store::forEachDot);
            }

            @Override
            public Iterator<Message.Row> pieces(Codec codec) {
                Slices<S> slices = new Slices<>(type.storeFormat(), store, clock, codec, object.batchLimits(), null);
                return LargeRow.pieces(object.name(), type, clock, CausalContext.empty(), slices, codec);
            }
        };
    }

    private static <D extends Delta<D>> FrozenRow<D> ofState(DotlessEntry<?, D, ?> object) {
        D state = object.unseenBy(VersionVector.empty()).content();
        return new FrozenRow<D>(
                object, object.type().format(), state, object.type().bottom()) {
            @Override
            public boolean hasTooManyDots() {
                return false;
            }

            @Override
            public Iterator<Message.Row> pieces(Codec codec) {
                DeltaSplitter<D> halves = new DeltaSplitter<>(object.type(), state, codec, object.batchLimits(), null);
                return LargeRow.pieces(object.name(), object.type(), clock, CausalContext.empty(), halves);
            }
        };
    }

    /** Whether it has more dots than one part may have. */
    public abstract boolean hasTooManyDots();

    /** Returns its pieces, which are encoded one at a time. */
    public abstract Iterator<Message.Row> pieces(Codec codec);

    /** Returns it as one row, or throws if it exceeds the limits of the codec. */
    public final Message.Row whole(Codec codec) {
        return row(CausalContext.empty(), content, codec);
    }

    /** Returns its {@linkplain ObjectEntry#receipt receipt}. */
    public final Message.Row receipt(Codec codec) {
        return row(CausalContext.of(clock), nothing, codec);
    }

    private Message.Row row(CausalContext leftOut, V value, Codec codec) {
        return new Message.Row(
                entry.name(), entry.type().name(), clock, leftOut, codec.plain().encode(format, value));
    }
}
