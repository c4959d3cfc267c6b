// SPDX-License-Identifier: Apache-2.0
/**
 * Removes the entries of expiring maps whose lease has run out, and the objects whose time to live is over.
 *
 * <p>{@code Expiry} is the entry point. {@code Leases} drives the expiring maps, including those inside other maps, and a {@code
 * Lifetime} the objects of one prefix.
 *
 * <p>For example, a set with a time to live has x from event A:1. Replica A deletes it on time, and notes that the object had the clock A:1.
 * Meanwhile B adds y. When the deletion arrives, B finds that the note does not cover its own change. So it copies x from its earlier state in a new
 * event, and both replicas end with x and y. If C has made such a change too, B and C each copy x, and all replicas keep the same copy.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>What expires is removed by an ordinary event, which takes away only what was seen here. So it is stored, reaches replicas of any
 *       release, may be made at several replicas, and spares concurrent writes.
 *   <li>A replica whose change the deletion had not seen copies the expired content. The {@code ExpiryLog} notes what has expired and what was
 *       copied. {@code Rescue} notices new notes, a {@code Verdict} draws the conclusions, and the {@code Reviver} carries them out.
 *   <li>A deletion has seen a change if the clock in its note covers it, or one of the {@code SeenVersions} that the note refers to.
 *   <li>Of several copies of an element, every replica keeps the same one. It only removes the others, so it may do that any number of times.
 *   <li>Notes are written before or with their event, so a replica whose version covers an object's clock has all notes on the object.
 *   <li>The author of the last write removes it on time. Every other replica waits for a grace of its own, so that few make the same event.
 *   <li>A running replica measures time by its monotonic clock. The wall clock only tells the age of data that it finds: by the time of a
 *       stored or imported write for leases, and by {@code Ages} for objects, most of which have no times.
 *   <li>A round visits what has changed and what is due, and no other objects.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.expiry;

import org.jspecify.annotations.NullMarked;
