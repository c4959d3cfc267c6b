// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.function.Consumer;
import org.crdt4j.annotation.InternalApi;

/**
 * A live object that can go back to an earlier value by new changes, which merge with concurrent ones. The built-in types do not need it.
 *
 * @param <T> the class that implements it
 */
@InternalApi
public interface Restorable<T> {

    /**
     * Calls mutators until this object has the value of another one. Changes only what differs.
     *
     * @param earlier this object as it was, or an empty one; it must not be changed or kept
     */
    void restore(T earlier);

    /**
     * The same for an {@link OpCrdt}.
     *
     * @param <T> the class that implements it
     * @param <O> its operations
     */
    @InternalApi
    interface ByOperations<T, O> {

        /**
         * Prepares the operations after which this object has the value of another one; none if they are alike.
         *
         * @param earlier this object as it was, or an empty one; it must not be kept
         * @param apply gives an operation its effect at once, so that the next one can build on it
         */
        void restore(T earlier, Consumer<? super O> apply);
    }
}
