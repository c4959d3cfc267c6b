// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import org.jspecify.annotations.Nullable;

/** A cache for one call of an annotated method. It knows when the call began, also if its result comes on another thread. */
final class CallCache extends LocalCache {

    private final boolean isLoad;
    private final long since;

    CallCache(Entries entries, boolean isLoad) {
        super(entries);
        this.isLoad = isLoad;
        since = entries.invalidations.now();
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        if (isLoad) {
            entries.fill(key, value, since);
        } else {
            entries.put(key, value, since);
        }
    }
}
