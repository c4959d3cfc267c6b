// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.TcpTransport;
import org.crdt4j.net.transport.Transport;
import org.junit.jupiter.api.Test;

/** One name for all seeds, as with a headless service, that resolves to the nodes that are currently running. */
final class NamedSeedsTest extends LiveNodes {
    private static final String SERVICE = "shops.test:7400";

    /** The addresses to which the name resolves. */
    private final List<PeerAddress> running = new CopyOnWriteArrayList<>();

    @Override
    Transport newTransport() {
        return new Named(TcpTransport.loopback(), running);
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Thread.ofVirtual().name(prefix, 0).factory();
    }

    private record Named(Transport wires, List<PeerAddress> running) implements Transport {

        @Override
        public List<PeerAddress> lookUp(PeerAddress address) throws IOException {
            if (!address.toString().equals(SERVICE)) {
                return List.of(address);
            }
            List<PeerAddress> found = List.copyOf(running);
            if (found.isEmpty()) {
                throw new IOException("unknown host");
            }
            return found;
        }

        @Override
        public Endpoint bind(PeerAddress address) throws IOException {
            return wires.bind(address);
        }

        @Override
        public Connection connect(PeerAddress address, Duration timeout) throws IOException {
            return wires.connect(lookUp(address).get(0), timeout);
        }

        @Override
        public void check(PeerAddress address) {}
    }

    @Test
    void nodeThatStarts_findsTheOnesThatLive_whereverTheyStandInTheAnswer() throws Exception {
        PeerAddress gone;
        try (Transport.Endpoint door = TcpTransport.loopback().bind(PeerAddress.parse("127.0.0.1:0"))) {
            gone = door.address();
        }
        FakeReplica first = new FakeReplica(1);
        first.add("here");
        running.add(gone);
        running.add(start(first).address());
        FakeReplica second = new FakeReplica(2);
        GossipNode node = start(builder(second).seeds(SERVICE));
        assertTrue(node.awaitPeers(1, TIMEOUT));
        assertTrue(second.awaitWords("here"));
    }

    @Test
    void nodeThatFoundOnlyItself_looksAgain() throws Exception {
        Events events = new Events();
        GossipNode first = start(builder(new FakeReplica(1)).seeds(SERVICE).listener(events));
        running.add(first.address());
        assertTrue(events.awaitRejected(RejectReason.SELF, 1));
        running.add(start(new FakeReplica(2)).address());
        assertTrue(first.awaitPeers(1, TIMEOUT));
    }

    @Test
    void extremeDurations_areAsGoodAsLongOnes() throws Exception {
        Duration longest = Duration.ofSeconds(Long.MAX_VALUE);
        NodeTimers timers = new NodeTimers(
                Duration.ofDays(30),
                longest,
                Duration.ofDays(3000),
                longest,
                longest,
                longest,
                longest,
                longest,
                longest);
        FakeReplica first = new FakeReplica(1);
        FakeReplica second = new FakeReplica(2);
        GossipNode known = start(builder(first).timers(timers).interval(longest).reconnect(longest, longest));
        GossipNode node = start(builder(second).timers(timers), known);
        assertTrue(node.awaitPeers(1, Duration.ofMillis(Long.MAX_VALUE)));
        first.add("x");
        assertTrue(second.awaitWords("x"));
    }
}
