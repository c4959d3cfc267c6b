// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.change;

import java.util.function.IntSupplier;

/** Small changes of large objects. It uses only types of the JDK, so that a released version can implement it. */
public interface Changes {

    /**
     * Fills the objects of a benchmark.
     *
     * @param benchmark the name of a method of {@link W13Change}
     * @param size the number of elements or characters
     * @return the operation, which leaves the size as it is
     */
    IntSupplier prepare(String benchmark, int size);

    /** Returns the bytes for a peer that lacks the last keystroke of a text that was typed and corrected. */
    long bytesOfKeystroke(int characters);

    /** Returns the bytes for a new replica after orders, each of which changes a new object and a shared counter. */
    long bytesForNewcomer(int orders, boolean inTransactions);
}
