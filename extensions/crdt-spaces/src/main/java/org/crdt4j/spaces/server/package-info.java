// SPDX-License-Identifier: Apache-2.0
/**
 * The server's side of the protocol for clients. Not exported.
 *
 * <p>Each session has a serial queue that owns its state. A task there may wait for the authenticator, the access rule or a read of the
 * store, which delays only that connection. No task waits for a commit: the confirmation returns as another task. Hints and signals only mark
 * a space as due, and add a task.
 *
 * <p>A request for a space passes through these states. A {@code Request} moves it on, and an {@code Exchange} does the work on the space. That
 * work runs in {@code Steps}, beside the queue of the session, which therefore never waits for the lock of a space.
 *
 * <pre>
 * state       what happens                                                          it waits for
 * admitted    the access is checked                                                 an UploadTurn, unless that is small
 * checked     generation, size and the rule; the upload is applied whole or not     the application
 * storing     the writer commits the upload                                         the store
 * queued      a Delivery finds what the client lacks                                a DownloadQueue, unless that is small
 * confirming  the answer is made, and may have changes that are not committed yet   the store
 * sending     the answers of a session take turns, with one frame each              the socket
 * </pre>
 *
 * <p>A request that cannot go on is declined, and the other requests of its session continue. A refused upload still gets an answer.
 *
 * <p>For example, the server has A:4 and B:2, and client A has A:5 and B:1. The client uploads A:5, and the server applies and commits it. The
 * answer has B:2 and the signed version A:5, B:2. That version is the only confirmation that the client gets. If the database is restored later,
 * the signature proves that a server has accepted these events, so client A may upload B:2 too.
 *
 * <p>The signature also proves that the user could read at that version. Only a client that asks from it, or from a later one, may get the
 * changes as they were made, which have content that was removed afterwards. Any other client gets the present content of what has changed.
 */
@NullMarked
package org.crdt4j.spaces.server;

import org.jspecify.annotations.NullMarked;
