// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.function.Function;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.RoutedObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.parts.ObjectSource;

/** Gives the usual handles for reading objects that belong to no replica. Thread-safe. */
final class ReadOnlyObjects extends RoutedObjects {

    /** Creates a view whose queries hold a monitor, since even reading may change the caches of an object. */
    ReadOnlyObjects(ObjectSource source, Object monitor) {
        super(source, monitor);
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("these objects can only be read by their handles");
    }

    @Override
    protected <R> R with(String object, Function<? super Replica, ? extends R> use) {
        throw readOnly();
    }

    @Override
    protected Subscription keepOpen(String object) {
        throw readOnly();
    }

    @Override
    protected void checkTogether(String object, String other) {}
}
