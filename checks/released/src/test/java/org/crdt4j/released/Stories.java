// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

/** Small programs as users write them. They run on virtual time with default upkeep, and call only the API of the oldest release that runs them. */
public interface Stories {

    /**
     * Returns the programs by their names. Each returns what it prints.
     *
     * @param stored the directory that {@link #store} has written, perhaps with an earlier version
     */
    Map<String, Supplier<String>> programs(Path stored);

    /** Writes what the programs find after an upgrade. */
    default void store(Path directory) {}
}
