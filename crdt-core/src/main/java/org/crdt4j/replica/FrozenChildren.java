// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalParts;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.map.KeyedStore;
import org.crdt4j.map.LeaseKeeper;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.platform.Clocks;
import org.jspecify.annotations.Nullable;

/**
 * The values of the children of a map at one moment. Each is read once, when it is first asked for, from a map over the frozen store that no
 * replica knows. Thread-safe.
 */
final class FrozenChildren<K, T extends CausalCrdt<S, C>, S extends DotStore<S>, C> {

    /* nothing is written under it */
    private static final ReplicaId READER = ReplicaId.of(1);

    private final ObservedRemoveMap<K, T, S, C> frozen;
    private final Map<K, Object> values = new HashMap<>();
    private int size = -1;

    /** Takes O(1). The caller holds the lock of the map. */
    @SuppressWarnings("unchecked") // the type of a causal object is causal
    FrozenChildren(ObservedRemoveMap<K, T, S, C> live) {
        var type = (CausalType<ObservedRemoveMap<K, T, S, C>, DotMap<K, KeyedStore<S>>, ?>) (Object) live.crdtType();
        Causal<DotMap<K, KeyedStore<S>>> state = live.state();
        ReplicaContext context = ReplicaContext.of(READER, new HybridClock(Clocks.EPOCH));
        context.context().addAll(state.context());
        frozen = LeaseKeeper.viewOf(live, type.over(context, state.store()));
        CausalParts.adopt(frozen, CausalParts.historiesOf(live));
    }

    Map<K, Object> asMap() {
        return frozen.frozenStore().asMap((key, entry) -> valueOf(key), this::size);
    }

    private synchronized @Nullable Object valueOf(K key) {
        return values.computeIfAbsent(
                key, unread -> frozen.read(unread, Crdt::value).orElse(null));
    }

    private synchronized int size() {
        if (size < 0) {
            size = frozen.size();
        }
        return size;
    }
}
