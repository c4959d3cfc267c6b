// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import java.util.function.Consumer;
import org.crdt4j.internal.ReadCopies;
import org.crdt4j.internal.Registrations;
import org.crdt4j.replica.ObjectChange;

/** Gives each listener its own copies of changeable values. They are made in its call, outside of any lock. */
final class ReadingListeners {

    private ReadingListeners() {}

    static <V> Consumer<V> ofValue(Consumer<? super V> first, Registrations classes) {
        return value -> first.accept(ReadCopies.of(value, classes));
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"
    }) // a report keeps its class, and stays itself if it needs no copy
    static <E extends ObjectChange<?>> Consumer<E> ofChanges(Consumer<? super E> listener, Registrations classes) {
        return event -> {
            Object change = ReadCopies.of(event.change(), classes);
            listener.accept(
                    change == event.change()
                            ? event
                            : (E) new ObjectChange<>(event.name(), change, event.local(), event.version()));
        };
    }
}
