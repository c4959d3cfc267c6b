// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.document.FieldName;
import org.crdt4j.document.Kind;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.types.NestedStores;
import org.crdt4j.set.GrowOnlySet;
import org.jspecify.annotations.Nullable;

/** A decoded delta, with the name and the type of its object. Immutable. */
final class ObjectDelta<T extends Crdt<D, C>, D extends Delta<D>, C> {

    final String name;
    final CrdtType<T, D, C> type;
    final D delta;

    ObjectDelta(String name, CrdtType<T, D, C> type, D delta) {
        this.name = name;
        this.type = type;
        this.delta = delta;
    }

    static <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectDelta<T, D, C> decode(
            Message.Row row, CrdtType<T, D, C> type, Codec codec) {
        return new ObjectDelta<>(row.name(), type, codec.decode(type.format(), row.content()));
    }

    /** Decodes and joins one or more rows of an object. They are joined in pairs, so that many small ones do not take quadratic time. */
    static <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectDelta<T, D, C> ofAll(
            List<Message.Row> rows, CrdtType<T, D, C> type, Codec codec) {
        int middle = rows.size() / 2;
        return middle == 0
                ? decode(rows.get(0), type, codec)
                : ofAll(rows.subList(0, middle), type, codec)
                        .join(ofAll(rows.subList(middle, rows.size()), type, codec));
    }

    Message.Row encode(Codec codec) {
        return Message.Row.ofDelta(name, type, codec.plain().encode(type.format(), delta));
    }

    @SuppressWarnings("unchecked") // callers pass only deltas of this object
    ObjectDelta<T, D, C> with(Object other) {
        return new ObjectDelta<>(name, type, (D) other);
    }

    /** Joins a later delta of the same object. */
    ObjectDelta<T, D, C> join(ObjectDelta<?, ?, ?> later) {
        return with(delta.join(with(later.delta).delta));
    }

    boolean isBottom() {
        return delta.isBottom();
    }

    /** Returns the highest dot of an origin in the content, or 0. */
    long lastDotOf(ReplicaId origin) {
        return delta instanceof Causal<?> causal
                ? CausalContext.of(causal.store()).max(origin)
                : 0;
    }

    /** Returns the content that some events have added. A type without dots has none that could be told from the rest. */
    ObjectDelta<T, D, C> addedBy(CausalContext events) {
        return delta instanceof Causal<?> causal ? adding(causal.store().within(events)) : with(type.bottom());
    }

    /** Returns this delta without the keys that only its upload has had, or this same object. The supplier returns the content at the server. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the new store has the class of the old one
    ObjectDelta<T, D, C> without(UnknownKeys keys, Supplier<@Nullable Object> stored) {
        if (!(delta instanceof Causal<?> causal)) {
            return this;
        }
        DotStore<?> own = causal.store();
        DotStore<?> store = keys.without(own, (DotStore<?>) stored.get());
        return store == own ? this : with(new Causal(store, causal.context()));
    }

    /** Returns the inserted elements of texts and lists as removed ones, to which later inserts can still be attached. */
    ObjectDelta<T, D, C> placeholders() {
        return delta instanceof Causal<?> causal ? adding(causal.store().placeholders()) : with(type.bottom());
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the store is a part of this delta's store
    ObjectDelta<T, D, C> adding(DotStore<?> store) {
        return with(store.isEmpty() ? type.bottom() : new Causal(store.addition(), CausalContext.of(store)));
    }

    /**
     * Whether this deletes a document, or the nested one at a path. Every other change of a document lists the fields that it touches.
     * A state does not, so the answer is meaningless for one.
     */
    boolean deletesDocument(List<String> path) {
        if (!(delta instanceof Causal<?> causal) || causal.context().isEmpty()) {
            return false;
        }
        DotStore<?> store = causal.store();
        for (String name : path) {
            DotStore<?> field =
                    store instanceof DotMap<?, ?> fields ? fields.get(new FieldName(name, Kind.DOCUMENT)) : null;
            if (field == null) {
                return false;
            }
            store = NestedStores.contentOf(field);
        }
        return store instanceof DotMap<?, ?> fields && !fields.isPartial();
    }

    /**
     * Whether this has no values but those of some events, and removes nothing but these events and those of its sender. That is assumed of a
     * type without dots, whose state does not tell which events have made it.
     */
    boolean staysWithin(CausalContext events, Predicate<ReplicaId> isOfSender) {
        return !(delta instanceof Causal<?> causal)
                || (causal.context().minus(events).origins().stream().allMatch(isOfSender)
                        && (CausalContext.of(causal.store()).minus(events).isEmpty() || hasOnlyPlaceholders()));
    }

    boolean hasOnlyPlaceholders() {
        return delta instanceof Causal<?> && delta.equals(placeholders().delta);
    }

    /**
     * Whether this overwrites or removes the {@linkplain #contentDots content} of earlier deltas. It then lacks the removal of what those have
     * overwritten, or includes their amounts. A delta without dots builds on all earlier ones of its author, except in a set that only grows.
     */
    boolean dependsOn(DotCover earlier) {
        if (delta instanceof Causal<?> causal) {
            boolean[] isFound = {false};
            causal.context()
                    .forEachInterval((origin, first, last) -> isFound[0] |=
                            earlier.covers(origin, first) || earlier.alikeUntil(origin, first, last) < last);
            return isFound[0];
        }
        return !type.name().equals(GrowOnlySet.type().name());
    }

    /** Returns the dots of the values that this writes. The dots that keep keys present are left out, or no two fields would be independent. */
    CausalContext contentDots() {
        MutableCausalContext dots = new MutableCausalContext();
        if (delta instanceof Causal<?> causal) {
            NestedStores.forEachLeaf(causal.store(), leaf -> dots.addAll(CausalContext.of(leaf)));
        }
        return dots.snapshot();
    }
}
