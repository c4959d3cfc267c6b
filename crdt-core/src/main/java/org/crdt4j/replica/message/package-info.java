// SPDX-License-Identifier: Apache-2.0
/**
 * The messages between replicas, and their format. The journal stores the same messages.
 *
 * <p>Begin with {@code Message}, which has a record for each kind. {@code MessageFormat} writes and reads them, as docs/internals/wire-format.md
 * describes. {@code BatchLimits} says how much goes into one message. {@code Profile}, {@code Fingerprint} and {@code AtomicEvents}
 * are parts of messages that have logic of their own.
 *
 * <p>Some information has no field of its own, and is encoded in other fields: {@code VersionMark} in a version, {@code EventsAhead} in the
 * context of a pull, {@code RefusalNotice} as the request for a range, and {@code Stamps} as a row. It is removed again when the message is read,
 * so it never reaches a version, a clock or an application.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Messages are immutable and know nothing of a replica's state.
 *   <li>Each message can be lost, duplicated, delayed or reordered.
 *   <li>Decoding checks the form of a message. The content of a row stays bytes until the type of its object decodes it.
 *   <li>A released form never changes, since storages contain it. A new form gets a new {@code MessageCode}, and a {@code Capability} by which peers announce that they read it.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.message;

import org.jspecify.annotations.NullMarked;
