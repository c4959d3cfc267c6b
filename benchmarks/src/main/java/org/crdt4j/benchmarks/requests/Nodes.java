// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import java.io.IOException;

/** The nodes of one library in this process, on loopback and with default settings. They share one object. */
interface Nodes extends AutoCloseable {

    /** Starts a node. The nodes have the numbers 0 to 3, and node 0 is the seed of the others. */
    void start(int node) throws IOException;

    /** Stops a node. It keeps its data for the next start, if the library can do that in memory. */
    void stop(int node);

    /** Returns the shared object at a node that runs. */
    Requests object(int node);

    @Override
    void close();
}
