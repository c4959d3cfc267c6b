// SPDX-License-Identifier: Apache-2.0
/**
 * Replica IDs, events and causality: dots, version vectors, causal contexts, dot stores and hybrid time.
 *
 * <p>All other packages build on one idea: an event has a name, its {@linkplain org.crdt4j.causality.Dot dot}, and a replica knows which
 * dots it has seen ({@link org.crdt4j.causality.DotCover}). A {@linkplain org.crdt4j.causality.DotStore dot store} holds the data that
 * remains. A dot that was seen and is no longer in the store was removed.
 *
 * <p>The stores also take part in three mechanisms, which decide neither what an operation does nor what a join gives. The methods of the
 * stores name their classes, so these are in this package, but they are internal:
 *
 * <ul>
 *   <li>An offline device issues its unsent edits again after a refusal. A store that can do so is {@code Reissuable}, and gets a {@code
 *       DeviceEdit} with its {@code EditStates} and {@code ReissuedNames}. {@code DeviceRetiming} replaces times that the server refuses.
 *   <li>A repair gives {@code RepairDots} to the content in which two replicas differ. After a restore from a backup, {@code
 *       EventRenaming} moves the new changes to another replica ID.
 *   <li>A {@code Revival} brings back what an expiry has removed while another replica was changing it. It reads a {@code RevivalLineage},
 *       and keeps the {@code RevivalSurvivors}.
 * </ul>
 */
@NullMarked
package org.crdt4j.causality;

import org.jspecify.annotations.NullMarked;
