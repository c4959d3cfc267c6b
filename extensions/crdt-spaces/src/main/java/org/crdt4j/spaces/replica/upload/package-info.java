// SPDX-License-Identifier: Apache-2.0
/**
 * Prepares changes for a log that several processes share, and for a server that does not trust their sender. The package {@code host} calls it.
 *
 * <ul>
 *   <li>{@code PushJoin} makes one push of several.
 *   <li>{@code Uploads} creates what a client sends: the pushes as they were made, or else those of {@code StatePushes}.
 *   <li>{@code UploadCheck} and {@code ContentCheck} refuse an upload before anything of it is applied.
 *   <li>{@code WithdrawnParents} keeps a post of a log from waiting for one that its device has taken back.
 *   <li>{@code UploadDeltas} decodes each delta once, for those checks and for all later steps.
 *   <li>{@code Review} asks a rule about an upload, and finds the changes that it refuses.
 *   <li>{@code ValueSizes} tells whether an upload makes room, so that a full space can take it.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>An upload has only pushes. Rows claim versions, and pieces wait in memory, so neither is accepted.
 *   <li>An upload continues the version of the server without a gap, and depends on nothing else. So nothing of it waits.
 *   <li>A part ends only between events. If those are no longer known, all goes in one part if it fits, at the price of its progress.
 *   <li>An event number belongs to one object. The change index relies on that to find what a peer lacks.
 * </ul>
 * <p>The reasons for the design are in extensions/docs/internals/design/devices.md.
 */
@NullMarked
package org.crdt4j.spaces.replica.upload;

import org.jspecify.annotations.NullMarked;
