// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import java.util.Map;

/** Two members of a cluster in this process, which share a map and a counter. All writes are made at the first one. */
interface Members extends AutoCloseable {

    void put(String key, String value);

    void increment();

    /** Returns the map of the second member. */
    Map<String, String> far();

    /** Returns the counter as the second member reads it. */
    long farCount();

    @Override
    void close();
}
