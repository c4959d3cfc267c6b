// SPDX-License-Identifier: Apache-2.0
/**
 * Drops what no replica needs any more.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code Compaction} lets each object drop the metadata of the events that all replicas have seen, for {@code Replica.compact}.
 *       Each type implements that in {@code Crdt.compact}.
 *   <li>{@code Retention} drops the objects that have been empty for long, as upkeep before each digest.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Neither changes a value or makes an event, so replicas need not do it at the same time.
 *   <li>Nothing is compacted unless this replica has all events of the given versions.
 *   <li>The events of a dropped object go into the floor. A peer below the floor gets a scan, so it loses nothing.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.compaction;

import org.jspecify.annotations.NullMarked;
