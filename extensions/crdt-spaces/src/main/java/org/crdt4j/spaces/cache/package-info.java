// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps replicas in memory whose changes go to a log. It knows no store, and is not for applications.
 *
 * <ul>
 *   <li>{@code Cache} loads on first use, and unloads what is idle or over the budget. Its values extend {@code Cached}.
 *   <li>{@code Unconfirmed} holds the changes of a replica until the log has them; {@code Confirmations} are the futures that wait for that.
 *   <li>{@code Replay} gives the messages of a log to a replica.
 *   <li>{@code LifeCycle} lists what spaces and shards do alike; {@code HeapEstimate} and {@code SilentHolders} serve both.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A value is unloaded only while it has no user and all its changes are confirmed. The next one continues its event numbers.
 *   <li>Using a value holds a count and no lock, so code that uses several cannot deadlock here.
 * </ul>
 */
@NullMarked
package org.crdt4j.spaces.cache;

import org.jspecify.annotations.NullMarked;
