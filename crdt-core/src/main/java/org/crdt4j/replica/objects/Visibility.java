// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.jspecify.annotations.Nullable;

/**
 * What readers, who do not take the replica's lock, see of objects that are being changed: all that belongs together, or nothing of it.
 * Guarded by the lock, but for {@link #before}.
 */
public final class Visibility {

    /* Objects are closed to readers as they are changed, and opened when all of them are as they should be. So whoever has seen one of them
     * as it is now can see no other one as it was. Where a change takes long, readers get a copy meanwhile; for the same reason all copies
     * are gone before the first object is opened. */

    private final SyncRules rules;
    private final List<ObjectEntry<?, ?, ?>> closed = new ArrayList<>();
    private final Map<ObjectEntry<?, ?, ?>, ObjectEntry<?, ?, ?>> copies = new ConcurrentHashMap<>();
    private Consumer<ObjectEntry<?, ?, ?>> look = entry -> {};

    Visibility(SyncRules rules) {
        this.rules = rules;
    }

    /** Has each object looked at before it is changed. */
    public void beforeChanges(Consumer<ObjectEntry<?, ?, ?>> newLook) {
        look = newLook;
    }

    /** Closes an object to readers, until {@link #publish}; then it can be changed. */
    public void close(ObjectEntry<?, ?, ?> entry) {
        look.accept(entry);
        if (rules.waitForTheWhole() && entry.close()) {
            closed.add(entry);
        }
    }

    /** Closes an object for long: until {@link #publish} readers see a copy of it as it is now. */
    public void close(ObjectEntry<?, ?, ?> entry, ObjectEntry<?, ?, ?> copy) {
        if (!entry.isClosed()) {
            copies.put(entry, copy);
        }
        close(entry);
    }

    /** The copy of an object that is closed for long, null if there is none. */
    <T extends Crdt<D, C>, D extends Delta<D>, C> @Nullable ObjectEntry<T, D, C> before(ObjectEntry<T, D, C> entry) {
        ObjectEntry<?, ?, ?> copy = copies.get(entry);
        return copy == null ? null : copy.as(entry.type());
    }

    /** Lets readers see what was changed. */
    public void publish() {
        if (!copies.isEmpty()) {
            copies.clear();
        }
        closed.forEach(ObjectLock::leave);
        closed.clear();
    }
}
