// SPDX-License-Identifier: Apache-2.0
/**
 * Objects over shards on Apache Kafka, for more data than fits into one process. Start with {@link org.crdt4j.kafka.KafkaObjects}. A
 * {@link org.crdt4j.kafka.TopicReader} counts the records of your own topics. The page extensions/docs/kafka.md has the settings and the operations.
 *
 * <p>The reasons for the design are in extensions/docs/internals/design/integrations.md.
 */
@NullMarked
package org.crdt4j.kafka;

import org.jspecify.annotations.NullMarked;
