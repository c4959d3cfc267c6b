// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka.released;

import java.util.List;
import java.util.Map;
import java.util.Properties;

/** A service that counts a topic into a shard, of today's version or of a released one, with an interface that uses only JDK types. */
public interface AnyReader extends AutoCloseable {

    /** Opens an instance, and counts the values of the topic "sales" in a thread of its own. */
    void start(String instance, Properties kafka);

    /** Returns how many records its own reader has seen. */
    long records();

    /** Returns the count of each value, as far as this instance knows. */
    Map<String, Long> counts();

    /** Returns what its polls have thrown. */
    List<String> failures();

    @Override
    void close();
}
