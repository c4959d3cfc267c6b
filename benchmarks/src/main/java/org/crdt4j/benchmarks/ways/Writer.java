// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

import java.io.IOException;

/** Writes to one object. It uses only types of the JDK, so that it can be loaded with the last release too. */
public interface Writer extends AutoCloseable {

    /** Creates the object and fills it. The names are those of a {@link WrittenType} and a {@link Way}. */
    void open(String type, String way, int size) throws IOException;

    /** Does what has to precede the next call of {@link #write}, and is not measured. */
    default void prepare(int writes) {}

    /** Makes a number of writes. */
    void write(int writes);

    /**
     * Releases the object.
     *
     * @throws IllegalStateException if the writes have not had their effect
     */
    @Override
    default void close() throws IOException {}
}
