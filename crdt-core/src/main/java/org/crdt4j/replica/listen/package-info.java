// SPDX-License-Identifier: Apache-2.0
/**
 * Calls the application: listeners of objects, and sinks of pushes and alarms. docs/guide/listeners.md says what applications can rely on.
 *
 * <p>A change takes this path:
 *
 * <ul>
 *   <li>{@code Listeners} observes the objects that have listeners, collects their changes, and queues a call for each
 *       {@code Recipient} in {@code flush}.
 *   <li>All listeners share one {@code ListenerQueue}; each of the {@code Sinks} has a {@code SinkQueue}. Both are a
 *       {@code CallbackQueue}, and differ in which thread makes the calls.
 *   <li>A listener that moves to another replica first hears how the {@code ObjectImage}s of the two differ.
 *   <li>{@code Callbacks} has all queues and the executors. The replica's lock asks it which queues have new calls, and delivers them
 *       after its release.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Listeners and sinks never run under the replica's lock, and only after their change is durable.
 *   <li>The calls of a queue are made one at a time, in the order of the changes.
 *   <li>Queues are bounded. If listeners do not keep up, the {@code Backlog} merges the changes of each object. A sink misses items
 *       instead, which peers get by anti-entropy.
 *   <li>An exception of a listener is counted and logged, and never reaches a writer.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.listen;

import org.jspecify.annotations.NullMarked;
