// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Set;

/**
 * What an instance has counted since it was opened.
 *
 * @param openShards shards that are open now
 * @param openBytes their encoded size at most, with those that are being opened; see {@link KafkaObjectsBuilder#openBytes}
 * @param opened how often a shard was opened
 * @param unconfirmed changes of this instance that are not in the log for certain; a number that grows says that no broker answers
 * @param late records of others that cannot be taken yet and are tried again; while there are any, the states of their shards stand still
 * @param bundles how often changes were written together, since the buffer was full or they were too large
 * @param statesWritten how often the states of a shard were written
 * @param statesFailed how often that was not possible, and was left for the next time
 * @param reloaded how often an open shard has read the states again, since retention had passed it
 * @param repaired how often a log had lost its end, and this instance has written again what it had
 * @param displaced how often another process has opened a shard under the name of this instance: give each process a name of its own
 * @param overdue the shards, of those that this instance looks after, whose states have stood still for half the time that changes are kept. Raise an alarm:
 *     the topic of changes grows, or, if it has a retention of its own, loses changes that no states reflect
 */
public record KafkaStats(
        int openShards,
        long openBytes,
        long opened,
        long unconfirmed,
        long late,
        long bundles,
        long statesWritten,
        long statesFailed,
        long reloaded,
        long repaired,
        long displaced,
        Set<Integer> overdue) {}
