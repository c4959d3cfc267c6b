// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;
import org.junit.jupiter.api.Test;

/** The environment of a node fails in unexpected ways; the node continues as soon as it works again. */
final class FaultyWorldTest extends LiveNodes {

    private boolean failingThreads;

    @Override
    Transport newTransport() {
        return new FaultyTransport(new InMemoryNetwork(new Random(1)).transport());
    }

    /* The first two threads of a node accept connections and keep the time; the third one dials or writes, and so on. */
    @Override
    ThreadFactory newThreads(String prefix) {
        ThreadFactory threads = Threads.platform(prefix);
        AtomicInteger asked = new AtomicInteger();
        return task -> {
            int number = asked.incrementAndGet();
            if (failingThreads && number == 3) {
                throw new IllegalStateException("no thread, by a test");
            }
            if (failingThreads && number == 5) {
                throw new OutOfMemoryError("no thread, by a test");
            }
            return threads.newThread(task);
        };
    }

    @Test
    void threadsThatCannotBeHad_costAnAttempt() throws Exception {
        failingThreads = true;
        FakeReplica a = new FakeReplica(1);
        FakeReplica b = new FakeReplica(2);
        GossipNode nodeA = start(a);
        start(b, nodeA);
        a.add("x");
        b.add("y");
        assertTrue(a.awaitWords("x", "y") && b.awaitWords("x", "y"));
    }

    @Test
    void defectInATimer_doesNotStopTheTime() throws Exception {
        FakeReplica a = new FakeReplica(1);
        FakeReplica b = new FakeReplica(2);
        Stumbling random = new Stumbling();
        GossipNode nodeA = start(builder(a).random(random));
        GossipNode nodeB = start(builder(b).interval(Duration.ofHours(1)), nodeA);
        assertTrue(nodeA.awaitPeers(1, TIMEOUT) && nodeB.awaitPeers(1, TIMEOUT));
        random.awaitStumble();
        a.addSilently("x");
        assertTrue(b.awaitWords("x"), "only a round of the first node can find it");
    }

    /** Fails when a thread of the node calls it for the first time, which is in the first round of anti-entropy. */
    private static final class Stumbling implements RandomGenerator {
        private final RandomGenerator random = new SplittableRandom(1);
        private final Thread builder = Thread.currentThread();
        private boolean stumbled;

        @Override
        public synchronized long nextLong() {
            if (!stumbled && Thread.currentThread() != builder) {
                stumbled = true;
                notifyAll();
                throw new IllegalStateException("thrown by a test");
            }
            return random.nextLong();
        }

        synchronized void awaitStumble() throws InterruptedException {
            while (!stumbled) {
                wait();
            }
        }
    }

    /** Its first endpoint fails once before it accepts connections. */
    private record FaultyTransport(Transport inner, AtomicBoolean failed) implements Transport {

        FaultyTransport(Transport inner) {
            this(inner, new AtomicBoolean());
        }

        @Override
        public Endpoint bind(PeerAddress address) throws IOException {
            Endpoint door = inner.bind(address);
            return new Endpoint() {
                @Override
                public PeerAddress address() {
                    return door.address();
                }

                @Override
                public Connection accept() throws IOException {
                    if (failed.compareAndSet(false, true)) {
                        throw new IllegalStateException("thrown by a test");
                    }
                    return door.accept();
                }

                @Override
                public void close() throws IOException {
                    door.close();
                }
            };
        }

        @Override
        public Connection connect(PeerAddress address, Duration timeout) throws IOException {
            return inner.connect(address, timeout);
        }

        @Override
        public void check(PeerAddress address) {
            inner.check(address);
        }
    }
}
