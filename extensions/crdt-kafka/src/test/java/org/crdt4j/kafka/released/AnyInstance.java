// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka.released;

import java.util.Map;
import java.util.Properties;

/** An instance on Kafka, of today's version or of a released one, with an interface that uses only JDK types. */
public interface AnyInstance extends AutoCloseable {

    /** Opens the only shard of the topics with this name. It writes no states by itself. */
    void open(String name, String instance, Properties kafka);

    /** Makes each object large, and waits until Kafka has that. */
    void fill();

    /** Makes random changes, some of them in transactions, and waits until Kafka has them. */
    void change(long seed, int changes);

    /** Returns the value of each object as text, by its name. */
    Map<String, String> values();

    /** Returns the {@code KafkaObjects} of its version. */
    Object objects();

    @Override
    void close();
}
