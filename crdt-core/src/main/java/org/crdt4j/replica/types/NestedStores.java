// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.types;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.crdt.Causal;
import org.crdt4j.document.FieldStore;
import org.crdt4j.map.KeyedStore;

/** Walks through the stores that hold other stores: maps, the keys of maps of objects, and the fields of documents. */
public final class NestedStores {
    private NestedStores() {}

    /** Returns the store of the object under a key or in a field, without the dots that keep the key present. Any other store is its own content. */
    public static DotStore<?> contentOf(DotStore<?> store) {
        DotStore<?> child = store instanceof KeyedStore<?> key ? key.child() : store;
        return child instanceof FieldStore field ? field.content() : child;
    }

    /** Passes on the stores at any depth that hold no other stores. */
    public static void forEachLeaf(DotStore<?> store, Consumer<DotStore<?>> action) {
        DotStore<?> content = contentOf(store);
        if (content instanceof DotMap<?, ?> map) {
            map.forEach((key, child) -> forEachLeaf(child, action));
        } else {
            action.accept(content);
        }
    }

    /** Calls a function for each store of a delta that the object has too, and puts its results in their places. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // both stores, and what is found for them, are of one kind
    public static DotStore<?> collect(DotStore<?> own, DotStore<?> whole, BinaryOperator<DotStore<?>> finder) {
        if (own instanceof KeyedStore<?> key) {
            return new KeyedStore(DotSet.empty(), collect(key.child(), ((KeyedStore<?>) whole).child(), finder));
        } else if (own instanceof FieldStore field) {
            return new FieldStore(field.kind(), collect(field.content(), ((FieldStore) whole).content(), finder));
        }
        DotStore<?> here = finder.apply(own, whole);
        if (!(own instanceof DotMap<?, ?> map)) {
            return here;
        }
        List<Object> keys = new ArrayList<>();
        List<DotStore<?>> stores = new ArrayList<>();
        map.forEach((key, child) -> {
            DotStore<?> other = ((DotMap<?, ?>) whole).get(key);
            DotStore<?> found = other == null ? child.bottom() : collect(child, other, finder);
            if (!found.isEmpty()) {
                keys.add(key);
                stores.add(found);
            }
        });
        DotStore<?> below = keys.isEmpty() ? DotMap.nothingTouched() : DotMap.of(keys, (List) stores, true);
        return here.isEmpty()
                ? below
                : new Causal(here.addition(), CausalContext.of(here))
                        .join(new Causal(below, CausalContext.of(below)))
                        .store();
    }
}
