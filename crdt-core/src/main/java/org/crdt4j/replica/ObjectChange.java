// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.causality.VersionVector;

/**
 * A change of a replicated object.
 *
 * @param <C> the change report of the object's type
 * @param name the object's name
 * @param change the exact difference
 * @param local whether it was made at this replica, not received from a peer
 * @param version this replica's version after the change
 */
public record ObjectChange<C>(String name, C change, boolean local, VersionVector version) {}
