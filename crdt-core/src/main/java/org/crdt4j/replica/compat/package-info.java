// SPDX-License-Identifier: Apache-2.0
/**
 * The forms that exist only because older nodes refuse unknown messages. Current nodes use them too, until they know what a peer reads. Each
 * class says which release needs it.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code VersionMark} tells a peer of any version what the sender reads. It travels as an entry of a version.
 *   <li>{@code EventsAhead} marks the waiting events of a pull in a way that 0.1.0 ignores.
 *   <li>{@code RefusalNotice} goes to peers of an unknown version, in a form that 0.1.0 and 0.2.0 ignore.
 * </ul>
 *
 * <p>A new reply to a request needs nothing here: it gets a {@code Capability}. Forms that only older nodes send are read in {@code message}, like all
 * forms: {@code Message.SummarisedRows}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A peer closes the link at a kind of message that it does not know, so it only gets what it has announced.
 *   <li>What is added to a message here is removed again when the message is read. It never reaches a version, a clock or an
 *       application.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.compat;

import org.jspecify.annotations.NullMarked;
