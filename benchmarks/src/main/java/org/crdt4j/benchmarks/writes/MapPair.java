// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import java.io.IOException;
import java.util.Map;

/** Two copies of a map, connected through a loopback socket. The near one is written, and the far one follows. */
interface MapPair extends AutoCloseable {

    /** Writes to the near map, and does not wait for the far one. */
    void put(String key, String value) throws IOException;

    /** Returns whether all writes have reached the far map. */
    boolean hasArrived();

    /** Returns the content of the far map. */
    Map<String, String> far();

    @Override
    void close() throws IOException;
}
