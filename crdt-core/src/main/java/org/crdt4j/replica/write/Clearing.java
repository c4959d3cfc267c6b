// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.write;

import java.util.function.Consumer;

/**
 * Mutators that only remove what an object has. Their delta can name each key, but these are in the heap already, and the application cannot
 * divide the call. So they do not count towards the size of a call, also in a transaction.
 */
public record Clearing<T>(Consumer<? super T> mutators) implements Consumer<T> {

    @Override
    public void accept(T object) {
        mutators.accept(object);
    }
}
