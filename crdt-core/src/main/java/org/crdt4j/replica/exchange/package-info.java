// SPDX-License-Identifier: Apache-2.0
/**
 * The path of a received message, around the protocol, and waiting for what messages bring.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code Incoming.Decoder} decodes a message before the replica's lock is taken.
 *   <li>Under the lock, {@code Reception} passes it to the protocol, stores what was applied, publishes it to readers, tells listeners
 *       and waiters, and runs the upkeep.
 *   <li>{@code RefusedHere} tells writers which of their events were refused; at the writer, {@code RefusedByPeers} tells the application.
 *   <li>{@code Waiters} has the threads and futures that wait for a version or a token.
 *   <li>{@code ExchangeFile} is the format of exported messages, and an {@code Import} checks that a file has brought all that it claims.
 *   <li>{@code Backups} keeps an export from replacing a file with changes that it lacks.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A refused message changes nothing, and is counted once. Refused parts of an accepted message are named in its
 *       {@code Reaction}.
 *   <li>No lock is held while a thread waits for a version.
 *   <li>A file is verified as a whole before its first message is received.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.exchange;

import org.jspecify.annotations.NullMarked;
