// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * {@linkplain Reissuable Issues} the unsent edit of an offline device in a map again, key by key. A key in which nothing is left to do is not
 * listed. Used once.
 */
final class MapReissue<K, S extends DotStore<S>> {

    private final EditStates<DotMap<K, S>> states;
    private final DeviceEdit edit;
    private final boolean isPartial;
    private final List<K> keys = new ArrayList<>();
    private final List<S> stores = new ArrayList<>();

    private MapReissue(EditStates<DotMap<K, S>> states, DeviceEdit edit, boolean isPartial) {
        this.states = states;
        this.edit = edit;
        this.isPartial = isPartial;
    }

    static <K, S extends DotStore<S>> DotMap<K, S> of(
            DotMap<K, S> delta, EditStates<DotMap<K, S>> states, DeviceEdit edit) {
        MapReissue<K, S> result = new MapReissue<>(states, edit, delta.isPartial());
        DotMap<K, S> own = result.adapted(delta);
        for (int row = 0; row < own.size(); row++) {
            result.add(own.key(row), own.store(row));
        }
        if (!delta.isPartial()) {
            states.before().forEach((key, store) -> {
                if (own.find(key) < 0) {
                    result.add(key, store.bottom());
                }
            });
            if (states.before().size() > 0
                    && Reissuable.isField(states.before().store(0))
                    && edit.hasRemovedFrom(states.before())) {
                edit.clears(() -> CausalContext.of(states.present()).minus(CausalContext.of(states.before())));
            }
            if (edit.hasDefaults(states.before()) && !edit.hasDefaults(states.after()) && !edit.hasNew(delta)) {
                edit.removeDefaults(states.present());
            }
        }
        return result.keys.isEmpty() && delta.isPartial()
                ? DotMap.nothingTouched()
                : DotMap.of(result.keys, result.stores, delta.isPartial());
    }

    /* All values of a map have one class, so the first one decides. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the value says which class the map has
    private DotMap<K, S> adapted(DotMap<K, S> delta) {
        for (int row = 0; row < delta.size(); row++) {
            if (!delta.isEmpty(row)) {
                return delta.store(row) instanceof DotFun<?> writes
                                && writes.value(0) instanceof Reissuable.MapValue value
                        ? value.adapted(delta, states, edit)
                        : delta;
            }
        }
        return delta;
    }

    private void add(K key, S own) {
        K name = edit.names().keyOf(key);
        S none = own.bottom();
        EditStates<S> place = new EditStates<>(
                Objects.requireNonNullElse(states.present().get(name), none),
                Objects.requireNonNullElse(states.before().get(key), none),
                Objects.requireNonNullElse(states.after().get(key), none));
        if (place.after().isEmpty() && !place.before().isEmpty()) {
            edit.takes(() -> CausalContext.of(place.present()));
        }
        long removals = edit.removals();
        S store = edit.of(own, place);
        if (!store.isEmpty() || (isPartial && (edit.removals() > removals || edit.removesAgain()))) {
            keys.add(name);
            stores.add(store);
        }
    }
}
