// SPDX-License-Identifier: Apache-2.0
/**
 * The gossip node, which keeps a replica in sync with others over sockets.
 *
 * <!-- snippet: gossip -->
 * <pre>{@code
 * try (Replica replica = Replica.builder("eu").open();
 *         GossipNode node = GossipNode.builder(replica)
 *                 .listen("127.0.0.1", 0)
 *                 .seeds(seed) // such as "10.0.0.1:7400"; the first node needs none
 *                 .start()) {
 *     node.awaitData(Duration.ofSeconds(10)); // true when it has the data of the cluster
 *     replica.counter("visits").increment(); // does not wait for the network
 *     node.confirm(1, Duration.ofSeconds(10)).join(); // waits until one other node has it
 * }
 * }</pre>
 *
 * <p>A {@link org.crdt4j.net.node.GossipNode} finds the other nodes through its seeds, pushes changes to them at once, and regularly
 * compares with them, so that lost changes are detected. {@link org.crdt4j.net.node.GossipNode#members()} returns the members of the
 * cluster, {@link org.crdt4j.net.node.GossipNode#stats()} what was sent and refused. Without TLS or a shared secret it listens on the
 * loopback interface only, unless you call {@code insecure()}.
 *
 * <p>The reasons for the design are in docs/internals/design/network.md.
 */
@NullMarked
package org.crdt4j.net.node;

import org.jspecify.annotations.NullMarked;
