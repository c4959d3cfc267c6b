// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import java.util.LinkedHashMap;
import java.util.Map;
import org.crdt4j.net.internal.BoundedMap;
import org.jspecify.annotations.Nullable;

/** The latest deltas: the identifiers of those seen, and the newest ones whole. Bounded. Not thread-safe. */
final class Recent {
    private static final int SEEN = 8192;
    private static final int KEPT = 1024;
    private static final int KEPT_BYTES = 4 << 20;

    /* FNV-1a, and the final step of MurmurHash3, which makes every bit depend on all bytes */
    private static final long OFFSET = 0xCBF29CE484222325L;
    private static final long PRIME = 0x100000001B3L;
    private static final long MIX_1 = 0xFF51AFD7ED558CCDL;
    private static final long MIX_2 = 0xC4CEB9FE1A85EC53L;

    private final Map<Long, Boolean> seen = new BoundedMap<>(SEEN);
    private final Map<Long, byte[]> kept = new LinkedHashMap<>();
    private int keptBytes;

    /**
     * Returns the identifier of a delta. Equal deltas have equal identifiers; different ones collide only by chance. A peer that creates a
     * collision on purpose achieves no more than by withholding one of the two.
     */
    static long id(byte[] body) {
        long hash = OFFSET;
        for (byte each : body) {
            hash = (hash ^ (each & 0xFF)) * PRIME;
        }
        hash = (hash ^ (hash >>> 33)) * MIX_1;
        hash = (hash ^ (hash >>> 33)) * MIX_2;
        return hash ^ (hash >>> 33);
    }

    boolean contains(long id) {
        return seen.containsKey(id);
    }

    void add(long id, byte[] body) {
        seen.put(id, true);
        if (body.length <= KEPT_BYTES && kept.putIfAbsent(id, body) == null) {
            keptBytes += body.length;
            var each = kept.values().iterator();
            while (kept.size() > KEPT || keptBytes > KEPT_BYTES) {
                keptBytes -= each.next().length;
                each.remove();
            }
        }
    }

    byte @Nullable [] body(long id) {
        return kept.get(id);
    }
}
