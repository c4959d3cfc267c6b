// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import org.jspecify.annotations.Nullable;

/** A cache for one call of an annotated method. It knows the time and the transaction of the call, also if its result comes on another thread. */
final class CallCache extends LocalCache {

    private final boolean isLoad;
    private final Caller caller = Caller.current();

    CallCache(Entries entries, boolean isLoad) {
        super(entries);
        this.isLoad = isLoad;
    }

    @Override
    Caller caller() {
        return caller;
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        if (isLoad) {
            entries.fill(key, value, callerForValues());
        } else {
            entries.put(key, value, caller.began(), callerForValues());
        }
    }
}
