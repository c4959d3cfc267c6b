// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import org.jspecify.annotations.Nullable;

/**
 * A cache for code that calls it directly. A {@code put} may be a write, so it always invalidates the other instances. It may also follow a
 * miss, so its value is dropped if the key was invalidated since this thread missed it.
 */
final class DirectCache extends LocalCache {

    DirectCache(Entries entries) {
        super(entries);
    }

    @Override
    Caller caller() {
        return Caller.current();
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        Caller caller = callerForValues();
        ValueWrapper found = entries.find(key, caller);
        if (found == null) {
            long[] miss = entries.lastMiss.get();
            miss[0] = entries.groupOf(key);
            miss[1] = caller.snapshot();
        }
        return found;
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        long[] miss = entries.lastMiss.get();
        Caller caller = callerForValues();
        long since = caller.began();
        if (miss[0] == entries.groupOf(key)) {
            since = miss[1];
            miss[0] = Invalidations.ALL;
        }
        entries.put(key, value, since, caller);
    }
}
