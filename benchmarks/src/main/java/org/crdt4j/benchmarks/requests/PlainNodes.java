// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import java.util.concurrent.ConcurrentHashMap;

/** One {@code ConcurrentHashMap} in the place of all nodes. Its delays are those of the JVM and the scheduler. */
final class PlainNodes implements Nodes {
    private final Requests map = Requests.to(new ConcurrentHashMap<>());

    @Override
    public void start(int node) {}

    @Override
    public void stop(int node) {}

    @Override
    public Requests object(int node) {
        return map;
    }

    @Override
    public void close() {}
}
