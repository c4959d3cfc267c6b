// SPDX-License-Identifier: Apache-2.0
/**
 * Drops what no replica needs any more.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code Compactor} exchanges reports with peers and starts the passes; {@code Automation} creates it and gives it the messages.
 *   <li>{@code Census} decides from its {@code Members} who is waited for and what all have. {@code ReportSchedule} paces the reports.
 *   <li>{@code Passes} lets the objects drop their metadata, in portions. Each type implements that in {@code Crdt.compact}.
 *   <li>{@code Watermarks} knows the objects whose removals have to wait for late writes.
 *   <li>{@code LatestRemovals} and {@code ResetCounts} select a bounded reserve of traces, for writes that are no longer expected.
 *   <li>{@code Retention} drops the objects that have been empty for long, as upkeep before each digest.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Dropping changes no value and makes no event, so replicas need not do it at the same time.
 *   <li>A report counts only when this replica has all events that its sender had. So whatever a replica made before it had an event has
 *       arrived when that event is stable.
 *   <li>Clocks only decide which report is the later one and who is silent. A report is true whatever its time.
 *   <li>The events of a dropped object go into the floor. A peer below the floor gets a scan, so it loses nothing.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.compaction;

import org.jspecify.annotations.NullMarked;
