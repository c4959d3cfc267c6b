// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.recipes;

import java.time.Instant;

/** The calls that a pod makes for presence, a rate limit and a deny-list. Several threads make them. */
interface Jobs extends AutoCloseable {

    /** The requests that a client may make in a window. */
    int LIMIT = 100;

    /** Returns the address that further pods need. */
    String address();

    boolean allow(String client);

    boolean isOnline(String user);

    boolean isRevoked(String token);

    /** Makes the least write that all pods see: that of one key which expires. */
    void put(String key);

    void connected(String user);

    void disconnected(String user);

    void revoke(String token, Instant expires);

    /** Waits until the other pods have the changes of this one. */
    void awaitPeers() throws InterruptedException;

    @Override
    void close();
}
