// SPDX-License-Identifier: Apache-2.0
/**
 * The spaces that are in memory. {@code LoadedSpaces} is the entry point.
 *
 * <p>A loaded space is a replica ({@code LoadedSpace}) that writes its events to the log of a store ({@code Writer}) and reads those of other
 * processes from there ({@code Reader}). These rules keep confirmed changes from getting lost:
 *
 * <ul>
 *   <li>A loaded space belongs to one lease and one generation of its space. It is read after the lease was taken, and written only under that
 *       lease. When either ends it is replaced, never repaired: a successor uses the numbers of its unconfirmed events for other changes.
 *       They are carried over only after a restore, and only if the lease cannot have expired before.
 *   <li>The identity in a space is derived from the lease, the name and the generation. So events of a deleted space, or of another space
 *       that was imported, never have the numbers of new ones.
 *   <li>Only what is confirmed is unloaded.
 *   <li>Snapshots and exports are made from the store alone, so nothing unconfirmed leaves the process.
 *   <li>A commit in doubt is repeated; a change that is in the log twice counts once.
 *   <li>No reader and no snapshot passes an entry that was refused.
 * </ul>
 */
@NullMarked
package org.crdt4j.spaces.loaded;

import org.jspecify.annotations.NullMarked;
