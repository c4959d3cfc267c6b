// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upload;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.crdt.Causal;
import org.crdt4j.document.FieldStore;
import org.crdt4j.map.KeyStore;

/**
 * Makes a delta leave alone the dots that keep the existing keys of maps and documents present. Each change below a key replaces its dot, so
 * all later changes of a document would otherwise refer to a repetition that concerns only one of its fields.
 */
final class PresenceDots {

    private final MutableCausalContext kept = new MutableCausalContext();

    private PresenceDots() {}

    /** Returns a delta that neither adds nor replaces such a dot for a key that it updates, and that an earlier store has. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the store is a part of the delta's store
    static Causal<?> leftAlone(Causal<?> delta, DotStore<?> earlier) {
        PresenceDots dots = new PresenceDots();
        DotStore<?> store = dots.without(delta.store(), earlier);
        return new Causal(store, delta.context().minus(dots.kept.snapshot()));
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // both stores are of one kind
    private DotStore<?> without(DotStore<?> own, DotStore<?> earlier) {
        if (own instanceof KeyStore<?> key) {
            KeyStore<?> before = (KeyStore<?>) earlier;
            if (key.alive().isEmpty() || before.alive().isEmpty()) {
                return own;
            }
            kept.addAll(CausalContext.of(before.alive()));
            return new KeyStore(DotSet.empty(), without(key.child(), before.child()));
        } else if (own instanceof FieldStore field) {
            return new FieldStore(field.kind(), without(field.content(), ((FieldStore) earlier).content()));
        } else if (own instanceof DotMap<?, ?> map && map.size() > 0) {
            List<Object> keys = new ArrayList<>();
            List<DotStore<?>> stores = new ArrayList<>();
            map.forEach((key, child) -> {
                DotStore<?> before = ((DotMap<?, ?>) earlier).get(key);
                DotStore<?> rest = before == null ? child : without(child, before);
                if (map.isPartial() || !rest.isEmpty()) {
                    keys.add(key);
                    stores.add(rest);
                }
            });
            return DotMap.of(keys, (List) stores, map.isPartial());
        }
        return own;
    }
}
