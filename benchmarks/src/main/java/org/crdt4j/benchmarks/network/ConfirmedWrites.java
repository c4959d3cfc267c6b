// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import java.io.IOException;
import java.time.Duration;

/** Nodes on loopback sockets, one of which makes writes that wait for another. Thread-safe, if each thread is a different writer. */
interface ConfirmedWrites extends AutoCloseable {
    int NODES = 3;
    int WRITERS = 32;
    Duration TIMEOUT = Duration.ofSeconds(30);

    /** Increments the counter of a writer, and returns when one other node has confirmed that. */
    void write(int writer) throws IOException;

    @Override
    void close() throws IOException;
}
