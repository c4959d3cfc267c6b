// SPDX-License-Identifier: Apache-2.0
/** A broker of Apache Kafka in this process. The tests of crdt-kafka compile this package too, so it uses nothing else of the examples. */
@NullMarked
package org.crdt4j.examples.broker;

import org.jspecify.annotations.NullMarked;
