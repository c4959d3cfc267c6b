// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.service;

import java.io.IOException;
import java.util.function.IntUnaryOperator;

/** The data of a service, which its request threads read and change. */
public interface Service extends AutoCloseable {

    /**
     * Fills the data, and returns a thread-safe operation that takes the index of a key. A read returns a positive number.
     *
     * @param operation the name of a method of {@link W14Service}
     */
    IntUnaryOperator prepare(String operation, String[] keys) throws IOException;

    @Override
    void close() throws IOException;
}
