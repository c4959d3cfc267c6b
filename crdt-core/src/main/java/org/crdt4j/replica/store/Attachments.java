// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the handles of one object share in this process, such as counters. It is neither stored nor sent. Thread-safe. */
public final class Attachments {

    /* null until there is one */
    private volatile @Nullable Map<String, Object> byName;

    /** Returns the attachment of an object, or null if it has none. */
    public @Nullable Object find(String object) {
        Map<String, Object> known = byName;
        return known == null ? null : known.get(object);
    }

    /** Returns the attachment of an object, and creates it if there is none. */
    public Object get(String object, Supplier<?> factory) {
        return map().computeIfAbsent(object, unused -> factory.get());
    }

    /** Takes over those of the replica that this one replaces. */
    public void takeOver(Attachments before) {
        Map<String, Object> known = before.byName;
        if (known != null) {
            map().putAll(known);
        }
    }

    private synchronized Map<String, Object> map() {
        Map<String, Object> known = byName;
        if (known == null) {
            known = new ConcurrentHashMap<>();
            byName = known;
        }
        return known;
    }
}
