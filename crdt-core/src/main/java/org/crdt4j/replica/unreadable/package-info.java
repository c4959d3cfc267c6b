// SPDX-License-Identifier: Apache-2.0
/**
 * Objects whose type or value classes are not registered here, as during a rolling upgrade. Their messages are kept as bytes, stored
 * and forwarded, and decoded as soon as that is possible.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code UnreadableObjects.entryOf} finds the object of a row, by the {@code KnownTypes}. {@code keep} takes what cannot be
 *       decoded, and {@code read} tries again.
 *   <li>An {@code UnreadableEntry} stands for the object in the store. Most other code only asks {@code ObjectEntry.isReadable}.
 *   <li>{@code KeptMessages} drops the messages that a later one replaces, and selects those that a peer lacks.
 *   <li>{@code Forwarding} decides whether they can be passed on, or a whole row has to come first. {@code Prerequisites} has what the
 *       kept events depend on.
 *   <li>{@code TypeConflicts} reports another case of programs that disagree: a name with objects of several types.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>An unreadable object has a clock like any other, so it holds up neither the version nor other objects.
 *   <li>All that its clock covers is in the kept messages, and each of them stays valid whenever and wherever it is applied.
 *   <li>It becomes readable as a whole: all messages are decoded before the first is applied.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.unreadable;

import org.jspecify.annotations.NullMarked;
