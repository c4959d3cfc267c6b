// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import org.crdt4j.causality.ReplicaId;

/**
 * The beginning of a life: from this place in the log on, an identity belongs to the process that wrote it.
 *
 * @param offset the place
 * @param identity under which the process acts
 * @param life drawn at random for each opening of a shard; not negative
 */
record Birth(long offset, ReplicaId identity, int life) {}
