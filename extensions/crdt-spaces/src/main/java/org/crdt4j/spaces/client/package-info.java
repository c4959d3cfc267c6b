// SPDX-License-Identifier: Apache-2.0
/**
 * The client's side of the protocol. Not exported. {@code DeviceRole} connects it with the loaded spaces.
 *
 * <p>Each space has a {@code Track} with a serial queue of its own. That queue plans uploads and applies answers, and it alone takes the lock of
 * the replica. The connection has another queue, which sends requests, keeps their window and passes each frame to the queue of its space. It
 * never locks or loads a space, so a long update delays only its own space. Other threads post steps to these queues. A step uses the local
 * store, but never waits for the writer, the network or another queue.
 *
 * <p><b>Rounds.</b> A {@code Round} is one request for a space with its answer. It sends one part of an upload, or one slice of a part that is
 * larger than a message, and gets what the device lacks. Nothing leaves the device before the device has stored it. Between
 * rounds, a space is in one {@code Phase}:
 *
 * <pre>
 * phase       begins when                                         ends when
 * Idle        any other phase ends                                a round finds changes that the server lacks
 * Uploading   a round has planned an upload                       the last part is stored, or a part is refused
 * Refused     the changes cannot go up, and none can be left out  Retries, a confirm or a new connection tries again
 * Paused      the server declines for now, or the device fails    the pause or the connection ends
 * </pre>
 *
 * <p><b>Refusals.</b> The unsent changes of a space are a queue of <i>entries</i>, one for each transaction. The server stores nothing of a part
 * that it refuses. {@code RefusedPart} turns its answer into verdicts on entries, and a {@code ReissueStep} issues the queue again without these entries,
 * as {@code org.crdt4j.spaces.replica.queue} explains. They become {@code Work}, which the {@code SetAsideStore} stores:
 *
 * <pre>
 * place       the entries                                     they leave that place when
 * HELD_BACK   are in the space, but uploads leave them out    the server stores them, a rule refuses them, or they are discarded
 * ASIDE       have left the space, and can be read alone      they are discarded; revoked work also when access returns
 * DISCARDED   were held back, and are still in the space      the server has said that it lacks them
 * ORIGINAL    are a hidden copy of reduced held-back ones     the entries that have reduced them are stored or set aside
 * </pre>
 *
 * <p>For example, device A has made three entries while it was offline, and the rule of its server refuses the second one:
 *
 * <ol>
 *   <li>The first round has no upload. It gets the version of the server, which lacks A:1 to A:3.
 *   <li>The second round uploads the three entries. The server stores none, and names A:2.
 *   <li>A step stores A:2 as work that is set aside. Then it replaces A:2 in the log by an empty event, and adapts A:3 to that. {@code Receipts}
 *       fails the future that waits for A:2.
 *   <li>The third round uploads A:1, the empty A:2 and A:3. The version in the answer covers them, so the other futures complete.
 * </ol>
 *
 * <p><b>Replica IDs.</b> A client writes under a new replica ID after each start. Its file may have been restored or copied, and an old replica ID
 * would then number new events like ones that the server has, which skips them. The price is an entry in the version of a space
 * for each start that writes it.
 */
@NullMarked
package org.crdt4j.spaces.client;

import org.jspecify.annotations.NullMarked;
