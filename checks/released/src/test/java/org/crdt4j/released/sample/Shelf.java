// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.sample;

import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;

/** An API with internals of each kind. */
public class Shelf<E> {
    @InternalApi
    public static final int SLOTS = 3;

    @InternalApi
    public Shelf() {}

    @InternalApi
    public void repair(E element) {}

    public void add(E element) {}

    /** An internal type, with a nested one. */
    @InternalApi
    public interface Repairable<E> {

        /** It is internal because the enclosing type is. */
        enum Stage {
            BEGUN
        }
    }

    /** It implements an internal interface, and overrides an internal method with another parameter type. */
    public static final class Books extends Shelf<String> implements Repairable<String>, Supplier<String> {
        private Books() {}

        @Override
        public void repair(String book) {}

        @Override
        public String get() {
            return "";
        }
    }
}
