// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** Live nodes over any transport, with short intervals; after each test all nodes are closed and all their threads must have ended. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class LiveNodes {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Timeouts that no node reaches, however busy the machine is; tests of a timeout shorten that one. */
    static final NodeTimers PATIENT = new NodeTimers(
            TIMEOUT,
            TIMEOUT,
            Duration.ofSeconds(3),
            TIMEOUT,
            TIMEOUT,
            Duration.ofSeconds(90),
            Duration.ofSeconds(30),
            Duration.ofMillis(500),
            Duration.ofHours(1));

    /** A strong reference, because the level set below would be lost if the logger were collected. */
    private static final Logger LOGGER = Logger.getLogger("org.crdt4j.net");

    private static final long ALLOWANCE = 32 << 20;

    private final List<GossipNode> nodes = new ArrayList<>();
    private final TeardownClock teardownClock = new TeardownClock();
    private final List<Thread> threads = Collections.synchronizedList(new ArrayList<>());

    /** The bytes that threads had allocated when they ended. */
    private final Map<Thread, Long> allocatedByEnded = new ConcurrentHashMap<>();

    private Transport transport;

    abstract Transport newTransport();

    /** The threads of a node; all of them must have ended after the test. */
    abstract ThreadFactory newThreads(String prefix);

    @BeforeAll
    static void beQuiet() {
        // These tests provoke warnings.
        LOGGER.setLevel(Level.OFF);
    }

    @BeforeEach
    void setUp() {
        transport = newTransport();
    }

    @AfterEach
    void everyThreadIsGone() throws InterruptedException {
        teardownClock.speedUp();
        nodes.forEach(GossipNode::close);
        assertFalse(threads.isEmpty());
        // A thread that was started during the close can start another one before it ends.
        for (int index = 0; index < threads.size(); index++) {
            Thread thread = threads.get(index);
            thread.join(TIMEOUT.toMillis());
            assertFalse(thread.isAlive(), () -> thread + " lives on");
        }
    }

    /** Returns a builder for a node that reaches no timeout on a busy machine. */
    static GossipNode.Builder patient(Replica replica) {
        return GossipNode.builder(replica).timers(PATIENT);
    }

    GossipNode.Builder builder(Participant replica) {
        ThreadFactory factory = newThreads(replica.name() + "-");
        return GossipNode.builder(replica)
                .transport(transport)
                .timers(PATIENT)
                .nanoTime(teardownClock)
                .interval(Duration.ofMillis(50), Duration.ofMillis(200))
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(100))
                .threads(task -> {
                    Thread thread = factory.newThread(() -> {
                        try {
                            task.run();
                        } finally {
                            allocatedByEnded.put(Thread.currentThread(), allocatedBy(Thread.currentThread()));
                        }
                    });
                    threads.add(thread);
                    return thread;
                });
    }

    GossipNode start(GossipNode.Builder builder, GossipNode... seeds) {
        for (GossipNode seed : seeds) {
            builder.seeds(seed.address().toString());
        }
        GossipNode node = builder.start();
        nodes.add(node);
        return node;
    }

    GossipNode start(FakeReplica replica, GossipNode... seeds) {
        return start(builder(replica), seeds);
    }

    /** Returns the bytes that the threads of all nodes have allocated so far; the JVM does not count those of virtual threads. */
    long allocated() {
        synchronized (threads) {
            return threads.stream()
                    .mapToLong(thread -> {
                        Long inAll = allocatedByEnded.get(thread);
                        return inAll == null ? allocatedBy(thread) : inAll;
                    })
                    .sum();
        }
    }

    @SuppressWarnings({"deprecation", "removal"}) // Thread.threadId() exists since JDK 19.
    private static long allocatedBy(Thread thread) {
        ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Math.max(0, bean.getThreadAllocatedBytes(thread.getId()));
    }

    /** Returns how many bytes may be allocated for each byte that is sent or received. */
    long allowanceAByte() {
        return 32;
    }

    /**
     * Checks that whatever hostile peers did, all nodes together have allocated at most {@value #ALLOWANCE} bytes, and {@linkplain
     * #allowanceAByte some} for each byte sent or received; what they hold is less.
     */
    void assertFrugal() {
        long carried = nodes.stream()
                .mapToLong(node -> node.stats().bytesIn() + node.stats().bytesOut())
                .sum();
        long allocated = allocated();
        assertTrue(
                allocated <= ALLOWANCE + allowanceAByte() * carried,
                () -> allocated + " bytes allocated for " + carried + " that came or went");
    }

    Transport transport() {
        return transport;
    }
}
