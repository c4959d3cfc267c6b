// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

/**
 * The news that a space has changed, see {@link Spaces#changes}.
 *
 * @param position what to pass to {@link Spaces#changes} for the news after this one
 * @param space the name of the space
 * @param isDeleted whether it was deleted, and has not been written since
 */
public record SpaceChange(long position, String space, boolean isDeleted) {}
