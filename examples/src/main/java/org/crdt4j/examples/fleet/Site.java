// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One site of an example system, and its application code. Called by one thread at a time. */
public interface Site extends AutoCloseable {

    /**
     * Returns the connection to the other sites.
     *
     * @return a new one, which the caller closes
     */
    SiteNetwork network();

    /**
     * Applies a recorded event.
     *
     * @param fields the fields of the event, in the format of the example
     */
    void accept(List<String> fields);

    /**
     * Applies several events. If the example stores its events, these are stored when the method returns.
     *
     * @param events the fields of each
     */
    default void acceptAll(List<List<String>> events) {
        events.forEach(this::accept);
    }

    /**
     * Handles a request that is specific to the example.
     *
     * @param question the name of the request
     * @param fields its arguments
     * @throws IllegalArgumentException if the request is unknown
     */
    List<String> answer(String question, List<String> fields);

    /**
     * Writes the results.
     *
     * @param directory an existing directory
     * @throws IOException if they cannot be written
     */
    void write(Path directory) throws IOException;

    @Override
    void close();
}
