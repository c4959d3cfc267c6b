// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.crdt4j.annotation.InternalApi;

/**
 * The names that the dots and keys of one object have after its edits were {@linkplain Reissuable issued again}. All others keep their names.
 * A name does not prove that the present state has the content, since its edit may have been left out. Not thread-safe.
 */
@InternalApi
public final class ReissuedNames {

    private record Range(long last, Dot first) {}

    /* by the first old name */
    private final NavigableMap<Dot, Range> ranges = new TreeMap<>();
    private final Map<Object, Object> keys = new HashMap<>();
    private final boolean hasOtherDefaults;

    /** Creates an instance for an object, of which the device may be giving up its initial content for that of the server. */
    public ReissuedNames(boolean hasOtherDefaults) {
        this.hasOtherDefaults = hasOtherDefaults;
    }

    boolean hasOtherDefaults() {
        return hasOtherDefaults;
    }

    /** Records the new names of consecutive dots, in place of any earlier ones. */
    public void put(Dot old, Dot first, long count) {
        ranges.subMap(old, new Dot(old.replica(), old.counter() + count)).clear();
        ranges.put(old, new Range(old.counter() + count - 1, first));
    }

    /** Records the key that the content of the server has for a key of the device's own initial content. */
    public <K> void putKey(K old, K key) {
        keys.put(old, key);
    }

    /** Returns the name of a key. */
    @SuppressWarnings("unchecked") // it was recorded for a key of the same class
    public <K> K keyOf(K old) {
        return keys.isEmpty() ? old : (K) keys.getOrDefault(old, old);
    }

    /** Returns the name of a dot. */
    public Dot of(Dot old) {
        Map.Entry<Dot, Range> floor = ranges.floorEntry(old);
        if (floor == null || !floor.getKey().replica().equals(old.replica()) || floor.getValue().last < old.counter()) {
            return old;
        }
        Dot first = floor.getValue().first;
        return new Dot(
                first.replica(),
                first.counter() + old.counter() - floor.getKey().counter());
    }

    /** Returns the names of some dots. */
    public CausalContext of(CausalContext old) {
        MutableCausalContext names = new MutableCausalContext();
        old.forEachInterval((origin, low, high) -> {
            for (long from = low; from <= high; ) {
                Dot first = of(new Dot(origin, from));
                long count = Math.min(high, alikeUntil(new Dot(origin, from))) - from + 1;
                names.addInterval(first.replica(), first.counter(), first.counter() + count - 1);
                from += count;
            }
        });
        return names.snapshot();
    }

    /* returns the last number up to which the dots after a given one have consecutive names */
    private long alikeUntil(Dot old) {
        Map.Entry<Dot, Range> floor = ranges.floorEntry(old);
        Dot next = ranges.higherKey(old);
        long beforeNext = next != null && next.replica().equals(old.replica()) ? next.counter() - 1 : Long.MAX_VALUE;
        boolean isInside = floor != null
                && floor.getKey().replica().equals(old.replica())
                && floor.getValue().last >= old.counter();
        return floor != null && isInside ? Math.min(floor.getValue().last, beforeNext) : beforeNext;
    }
}
