// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.crdt4j.spaces.store.Store;

/** The listeners of one store. One that throws disturbs neither the others nor the commit that it is told of. */
final class Listeners implements Store.Listener {
    static final System.Logger LOG = System.getLogger("org.crdt4j.jdbc");

    private final List<Store.Listener> all = new CopyOnWriteArrayList<>();
    private volatile boolean begun;

    Store.Subscription add(Store.Listener listener) {
        all.add(listener);
        if (begun) {
            listener.listening();
        }
        return () -> all.remove(listener);
    }

    void clear() {
        all.clear();
    }

    @Override
    public void changed(String space, long tag, long writer) {
        tell(listener -> listener.changed(space, tag, writer));
    }

    @Override
    public void signalled(String space, byte[] data) {
        tell(listener -> listener.signalled(space, data));
    }

    @Override
    public void listening() {
        begun = true;
        tell(Store.Listener::listening);
    }

    private void tell(Consumer<Store.Listener> call) {
        for (Store.Listener listener : all) {
            try {
                call.accept(listener);
            } catch (RuntimeException failure) {
                LOG.log(Level.WARNING, "a listener of the store has failed", failure);
            }
        }
    }
}
