// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import org.apache.kafka.common.TopicPartition;
import org.crdt4j.op.SourcePartition;

/**
 * What a {@link TopicReader} reads.
 *
 * @param topic the name of the topic in Kafka
 * @param name the name under which the object keeps its positions in that topic
 * @param group the consumer group of the readers
 */
record CountedLog(String topic, String name, String group) {

    boolean isNamedAfterTopic() {
        return name.equals(topic);
    }

    SourcePartition sourceOf(TopicPartition log) {
        return new SourcePartition(name, log.partition());
    }
}
