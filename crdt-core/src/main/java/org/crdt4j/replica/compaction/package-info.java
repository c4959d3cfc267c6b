// SPDX-License-Identifier: Apache-2.0
/**
 * Drops what can change no value and, if the application has chosen so, the traces of data that was removed long ago.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code Compactor} exchanges reports with peers and starts the passes; {@code Automation} creates it and gives it the messages.
 *   <li>{@code StabilityTracker} decides from its {@code Members} what all replicas have. {@code ReportSchedule} paces the reports.
 *   <li>A {@code Pass} lets the objects drop their metadata, in portions. Each type implements that in {@code Crdt.compact}.
 *   <li>{@code Passes} is the default compaction. {@code Watermarks} knows below which time no write will come.
 *   <li>{@code Forgetting} drops traces by their age, which it knows from the milestones on the {@code Timeline}. {@code LateChanges} tells
 *       the application of a change that needed a forgotten trace, and {@code TraceWarning} of many traces that are kept.
 *   <li>{@code Retention} drops the objects that have been empty for long.
 *   <li>{@code Unattended} starts all this after changes, while no node ticks and no transport asks for digests.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>By default, no value depends on whether or when a replica compacts, whatever replica or file arrives later.
 *   <li>Dropping makes no event, so replicas need not do it at the same time.
 *   <li>A report counts only when this replica has all events that its sender had. So whatever a replica made before it had an event has
 *       arrived when that event is stable.
 *   <li>By default, clocks only decide which report is the later one and who is silent. A report is true whatever its time.
 *   <li>The events of a dropped object go into the floor. A peer below the floor gets a scan, so it loses nothing.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.compaction;

import org.jspecify.annotations.NullMarked;
