// SPDX-License-Identifier: Apache-2.0
/** A broker of Apache Kafka in this process. */
@NullMarked
package org.crdt4j.examples.broker;

import org.jspecify.annotations.NullMarked;
