// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import org.crdt4j.causality.ReplicaId;

/**
 * The fact that some events of a replica were made between one opening of its storage and the next. That opening may have made more.
 *
 * @param origin the replica
 * @param tag the random number that it drew at that opening, above 0
 * @param first the first of these events
 * @param last the last one
 */
public record Opening(ReplicaId origin, long tag, long first, long last) {}
