// SPDX-License-Identifier: Apache-2.0
/**
 * The queue of a device's unsent transactions. The rest of this module reaches it through {@code UnsentQueue}.
 *
 * <p>A device is the state of its server plus this queue. An <i>entry</i> of the queue is one push in the log of the device. It is waiting,
 * held back, or set aside; once the server has stored it, it is no longer in the queue. Whenever an entry cannot go up, one step runs
 * ({@code Reissuer}): go back to the state of the server, and issue the entries again.
 *
 * <ol>
 *   <li>The waiting entries come first, in their order. Each keeps its event numbers, so a server can never store it twice. Only its content
 *       is adapted to the state without the entries that are left out. An entry that has no meaning there shares the outcome of the entry
 *       that it needs.
 *   <li>The held-back entries follow, under a new replica ID, so that the user sees them and uploads can leave them out.
 *   <li>The entries that are set aside are issued on empty objects, so that they can be read alone.
 * </ol>
 *
 * <p>The numbers of an entry that leaves its place go up as an empty event. For example, replica ID A has made these entries:
 *
 * <pre>
 * entry                      verdict     is issued as
 * A:1 count 5, put price     refused     A:1 empty; set aside with the amount 5
 * A:2 add item with photo    too large   A:2 empty; held back as H:1
 * A:3 count 2 (total 7)                  A:3 count 2 (total 2)
 * A:4 edit that item                     A:4 empty; held back as H:2, since it needs A:2
 * </pre>
 *
 * <p>An {@code ObjectReplay} takes one object through the step. It has the object as the user saw it and as it is issued now, and leaves the
 * edit itself to the type ({@link org.crdt4j.causality.Reissuable}). {@code QueueLog} reads and writes the messages of the log.
 * <p>The reasons for the design are in extensions/docs/internals/design/devices.md.
 */
@NullMarked
package org.crdt4j.spaces.replica.queue;

import org.jspecify.annotations.NullMarked;
