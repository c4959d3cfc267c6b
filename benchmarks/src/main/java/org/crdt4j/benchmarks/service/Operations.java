// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.service;

import java.util.function.IntUnaryOperator;

/** What all implementations of a {@link Service} do in the same way. */
final class Operations {

    private static final int OPERATIONS_PER_PUT = 32;

    private Operations() {}

    static IntUnaryOperator mixed(IntUnaryOperator get, IntUnaryOperator put) {
        return index -> index % OPERATIONS_PER_PUT == 0 ? put.applyAsInt(index) : get.applyAsInt(index);
    }

    static IllegalArgumentException missing(String operation) {
        return new IllegalArgumentException("this contender has no operation " + operation);
    }
}
