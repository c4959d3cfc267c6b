// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.internal;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A map that removes its oldest entry when it has more than a given number, so that peers cannot fill the memory. Not thread-safe.
 */
@SuppressWarnings("serial") // never serialised
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {

    /** The maximum number of entries. */
    private final int limit;

    /**
     * Creates a map that removes the entry that was added first.
     *
     * @param limit the maximum number of entries
     */
    public BoundedMap(int limit) {
        this(limit, false);
    }

    private BoundedMap(int limit, boolean byAccess) {
        super(16, 0.75f, byAccess);
        this.limit = limit;
    }

    /**
     * Returns a map that removes the entry that was least recently read or written.
     *
     * @param limit the maximum number of entries
     * @return an empty map
     */
    public static <K, V> BoundedMap<K, V> leastRecentlyUsed(int limit) {
        return new BoundedMap<>(limit, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > limit;
    }
}
