// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells listeners once that a replica or some spaces are closing, so that no further change will be reported. Thread-safe. */
public final class CloseListeners {

    /* The monitor guards this, which is null after the closing. Most replicas never have such a listener. */
    private @Nullable Set<Runnable> listeners = Collections.emptySet();

    /** Creates an instance without listeners. */
    public CloseListeners() {}

    /**
     * Adds a listener, or calls it at once if the closing has begun.
     *
     * @param listener neither blocks nor throws, and is not added twice
     * @return removes the listener
     */
    public Runnable add(Runnable listener) {
        if (!remember(listener)) {
            listener.run();
        }
        return () -> forget(listener);
    }

    private synchronized boolean remember(Runnable listener) {
        if (listeners == null) {
            return false;
        }
        if (listeners.isEmpty()) {
            listeners = new HashSet<>();
        }
        listeners.add(listener);
        return true;
    }

    private synchronized void forget(Runnable listener) {
        if (listeners != null) {
            listeners.remove(listener);
        }
    }

    /** Calls the listeners. A further call does nothing. */
    public void close() {
        List<Runnable> last;
        synchronized (this) {
            last = listeners == null ? List.of() : new ArrayList<>(listeners);
            listeners = null;
        }
        last.forEach(Runnable::run);
    }
}
