// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import org.crdt4j.causality.ReplicaId;

/**
 * One opening of a shard. From its offset on, the replica ID belongs to the process that began the epoch, and earlier epochs of
 * that replica ID are fenced.
 *
 * @param offset of the record that begins the epoch
 * @param replicaId the replica ID under which the process writes
 * @param id random and not negative; epochs are ordered by offset, not by id
 */
record Epoch(long offset, ReplicaId replicaId, int id) {}
