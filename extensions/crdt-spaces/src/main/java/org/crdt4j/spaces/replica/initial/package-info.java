// SPDX-License-Identifier: Apache-2.0
/**
 * Content that is written before a replica has met the others. {@code InitialContent} and {@code Adoption} call it.
 *
 * <ul>
 *   <li>{@code InitialEvents} makes the initial content of an object one event, whose replica ID is a hash of the content. So replicas that write
 *       the same content make the same event, and later changes refer to the same dots.
 *   <li>{@code InitialIds} has the layout of these replica IDs. The version of a replica therefore says which objects have had initial content,
 *       also when they were deleted and dropped.
 *   <li>{@code ReplicaIdChange} gives all events of some replica IDs to others.
 * </ul>
 */
@NullMarked
package org.crdt4j.spaces.replica.initial;

import org.jspecify.annotations.NullMarked;
