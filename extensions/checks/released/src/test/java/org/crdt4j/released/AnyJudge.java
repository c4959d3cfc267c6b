// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.concurrent.CompletableFuture;

/** A server with an upload rule, of a release or of today's version. */
public interface AnyJudge extends AutoCloseable {

    /** The only space. */
    String JOB = "job";

    /** Starts the server. Its rule refuses the uploads that change one object. */
    void serve(String database, String refusedObject);

    /** {@return the port of its endpoint} */
    int port();

    /** Holds the next commit of changes, and returns a future that completes when it has begun. */
    CompletableFuture<Void> holdCommit();

    /** Lets the commit go on. */
    void resume();

    /** Counts an order, and returns its confirmation. */
    CompletableFuture<Void> order();

    /** {@return how often it has told a device to try again later} */
    long postponements();

    @Override
    void close();
}
