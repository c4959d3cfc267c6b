// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import org.crdt4j.replica.listen.Listeners;

/** What a live page shows: at most a number of the first records of a key. */
public record PageRequest<I, K, R>(IndexDefinition<I, K, R> definition, K key, int limit) implements Listeners.Page {}
