// SPDX-License-Identifier: Apache-2.0
/** Measures crdt-kafka on a real broker, beside Kafka's plain clients: {@code crdt demo kafka --measure speed}, {@code size} and {@code counting}. */
@NullMarked
package org.crdt4j.examples.kafka;

import org.jspecify.annotations.NullMarked;
