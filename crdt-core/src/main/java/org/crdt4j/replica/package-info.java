// SPDX-License-Identifier: Apache-2.0
/**
 * Start here: a {@link org.crdt4j.replica.Replica} with named, thread-safe, observable objects, and the messages by which replicas converge
 * over any transport.
 *
 * <!-- snippet: conflict -->
 * <pre>{@code
 * import org.crdt4j.replica.Replica;
 * import org.crdt4j.replica.ReplicatedSet;
 *
 * public class Cart {
 *     public static void main(String[] arguments) {
 *         Replica dublin = Replica.builder("dublin").open();
 *         Replica madrid = Replica.builder("madrid").open();
 *         ReplicatedSet<String> inDublin = dublin.set("cart");
 *         ReplicatedSet<String> inMadrid = madrid.set("cart");
 *
 *         inDublin.add("milk");
 *         dublin.deltasSince(madrid.version()).forEach(madrid::receive); // any transport: a socket, a queue, a file
 *
 *         inDublin.remove("milk"); // at the same time ...
 *         inMadrid.add("milk"); // ... and neither has seen the other's change
 *         dublin.deltasSince(madrid.version()).forEach(madrid::receive);
 *         madrid.deltasSince(dublin.version()).forEach(dublin::receive);
 *
 *         System.out.println(inDublin.elements() + " " + inMadrid.elements()); // [milk] [milk]: adding wins
 *     }
 * }
 * }</pre>
 *
 * <p>Each method of {@link org.crdt4j.replica.ReplicaObjects} returns a handle for an object name; the object need not be created or
 * registered first. Handles have listeners, and {@link org.crdt4j.replica.Replica#update} changes several objects as one event.
 * {@link org.crdt4j.replica.Replica#version()} returns the events that a replica has seen, and {@link org.crdt4j.replica.Replica#await} waits
 * for the version of another one. A {@link org.crdt4j.replica.Storage} stores the data.
 *
 * <p>The types themselves are in {@link org.crdt4j.counter}, {@link org.crdt4j.set}, {@link org.crdt4j.register}, {@link org.crdt4j.flag},
 * {@link org.crdt4j.map}, {@link org.crdt4j.document}, {@link org.crdt4j.sequence}, {@link org.crdt4j.log}, {@link org.crdt4j.tree},
 * {@link org.crdt4j.sketch} and {@link org.crdt4j.op}. Their pages define the outcome of concurrent changes.
 * <p>The reasons for the design are in docs/internals/design/replica.md.
 */
@NullMarked
package org.crdt4j.replica;

import org.jspecify.annotations.NullMarked;
