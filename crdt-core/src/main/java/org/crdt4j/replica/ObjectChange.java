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
 * @param version a version that includes this change and all earlier ones of the object, for {@link Replica#await(VersionVector,
 * java.time.Duration)}. It is this replica's version after the change, or a higher one if earlier events are still missing here; so pass
 * {@link Replica#version}, not this, to {@link Replica#deltasSince} and {@link Replica#compact}
 */
public record ObjectChange<C>(String name, C change, boolean local, VersionVector version) {}
