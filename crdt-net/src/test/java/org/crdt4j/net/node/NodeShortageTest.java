// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The threads of a node run out of heap or cannot be started. Afterwards the node works fully, and reports what it cannot be sure of. */
@Tag("slow")
final class NodeShortageTest extends LiveNodes {

    /** Runs on the threads of the node "pod" before they do something, and throws the errors of a test. */
    private volatile Consumer<String> faults = call -> {};

    private volatile boolean lacksThreads;
    private final AtomicInteger refusedThreads = new AtomicInteger();

    @Override
    Transport newTransport() {
        return new InMemoryNetwork(new Random(1)).transport();
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        ThreadFactory threads = Threads.platform(prefix);
        return task -> {
            if (lacksThreads && prefix.equals("pod-")) {
                refusedThreads.incrementAndGet();
                throw new OutOfMemoryError("unable to create native thread");
            }
            before("thread");
            return threads.newThread(task);
        };
    }

    private void before(String call) {
        if (Thread.currentThread().getName().startsWith("pod-")) {
            faults.accept(call);
        }
    }

    private GossipNode.Builder node(String name) {
        return builder(Participant.of(Replica.builder(name).open()));
    }

    /* The node draws random numbers only within the steps of its engine. */
    private GossipNode.Builder pod() {
        SplittableRandom random = new SplittableRandom(1);
        return node("pod")
                .transport(new ShortageTransport(transport(), this::before))
                .random(() -> {
                    before("random");
                    return random.nextLong();
                })
                .nanoTime(() -> {
                    before("clock");
                    return System.nanoTime();
                });
    }

    private AtomicBoolean failOnce(String method, Error error) {
        AtomicBoolean hasFailed = new AtomicBoolean();
        faults = call -> {
            if (call.equals(method) && hasFailed.compareAndSet(false, true)) {
                throw error;
            }
        };
        return hasFailed;
    }

    private static void assertChangesCross(GossipNode first, GossipNode second, String order) {
        first.replica().set("orders").add(order + " of the first");
        second.replica().set("orders").add(order + " of the second");
        Await.until(
                "both orders at both nodes",
                () -> first.replica().set("orders").contains(order + " of the second")
                        && second.replica().set("orders").contains(order + " of the first"));
    }

    private static void assertConfirmTimesOut(GossipNode node) {
        var confirmation = node.confirm(5, Duration.ofMillis(10));
        ExecutionException failure =
                assertThrows(ExecutionException.class, () -> confirmation.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        assertInstanceOf(TooFewPeersException.class, failure.getCause());
    }

    /* The new seed knows no address, so only the pod can make the link. */
    private void assertRestartedSeedIsDialed(GossipNode pod, GossipNode seed) {
        PeerAddress address = seed.address();
        seed.leave();
        assertChangesCross(pod, start(node("successor").listen(address.host(), address.port())), "later");
    }

    @ParameterizedTest
    @ValueSource(strings = {"connect", "read", "write", "thread"})
    void dialOrLinkWithoutHeap_isMadeAgain_andNotReported(String method) {
        GossipNode seed = start(node("seed"));
        AtomicBoolean hasFailed = failOnce(method, new OutOfMemoryError("Java heap space"));
        GossipNode pod = start(pod(), seed);
        assertChangesCross(pod, seed, "first");
        assertTrue(hasFailed.get());
        assertEquals(Optional.empty(), pod.threadFailure());
    }

    @Test
    void acceptWithoutHeap_goesOn_andIsLogged() throws InterruptedException {
        try (CapturedLog log = new CapturedLog()) {
            failOnce("accept", new OutOfMemoryError("Java heap space"));
            GossipNode pod = start(pod());
            assertChangesCross(pod, start(node("guest"), pod), "first");
            assertTrue(log.await("pod: accepting connections lacked heap or a thread"));
            assertEquals(Optional.empty(), pod.threadFailure());
        }
    }

    @Test
    void linkWhoseThreadsCannotEvenCloseIt_isRemoved() {
        GossipNode seed = start(node("seed"));
        GossipNode pod = start(pod(), seed);
        assertChangesCross(pod, seed, "first");
        Set<Thread> withoutHeap = ConcurrentHashMap.newKeySet();
        AtomicBoolean isArmed = new AtomicBoolean(true);
        faults = call -> {
            if (call.equals("read") && isArmed.getAndSet(false)) {
                withoutHeap.add(Thread.currentThread());
            }
            if (withoutHeap.contains(Thread.currentThread())) {
                throw new OutOfMemoryError("Java heap space");
            }
        };
        Await.until("a new link", () -> pod.stats().reconnects() > 0);
        assertChangesCross(pod, seed, "second");
    }

    @Test
    void stepWithoutHeap_isReportedOnce_andTheNodeGoesOn() throws InterruptedException {
        try (CapturedLog log = new CapturedLog()) {
            GossipNode seed = start(node("seed"));
            GossipNode pod = start(pod(), seed);
            assertChangesCross(pod, seed, "first");
            for (int time = 0; time < 2; time++) {
                Await.until("the error", failOnce("random", new OutOfMemoryError("Java heap space"))::get);
                assertConfirmTimesOut(pod);
            }
            assertRestartedSeedIsDialed(pod, seed);

            assertEquals(
                    Optional.of("a step of the protocol failed with java.lang.OutOfMemoryError: Java heap space"),
                    pod.threadFailure());
            assertTrue(log.await(
                    "pod: a step of the protocol has failed, and may have left work half done", "Restart the process"));
            assertEquals(1, log.with("may have left work half done").size());
            assertEquals(Optional.empty(), pod.replica().storageFailure());
            assertTrue(pod.hasData());
        }
    }

    @Test
    void errorOfAnotherKind_isReported_andTheNodeGoesOn() {
        GossipNode seed = start(node("seed"));
        failOnce("connect", new NoClassDefFoundError("com/example/Proxy"));
        GossipNode pod = start(pod(), seed);
        assertChangesCross(pod, seed, "first");
        assertTrue(pod.threadFailure().orElseThrow().contains("NoClassDefFoundError: com/example/Proxy"));
    }

    @Test
    void withoutThreads_theTimerGoesOn_andListenersAndDialsFollowLater() {
        GossipNode seed = start(node("seed"));
        List<String> links = new CopyOnWriteArrayList<>();
        GossipNode pod = start(pod().listener(new NodeListener() {
            @Override
            public void linked(ReplicaId peer, String name) {
                links.add(name);
            }
        }));
        lacksThreads = true;
        GossipNode guest = start(node("guest"), pod, seed);
        Await.until("refused threads", () -> refusedThreads.get() > 2);
        assertConfirmTimesOut(pod);
        lacksThreads = false;

        assertChangesCross(pod, guest, "first");
        Await.until("the call of the listener", () -> links.contains("guest"));
        assertEquals(Optional.empty(), pod.threadFailure());
    }

    @Test
    void startWithoutThreads_throws_andFreesThePort() {
        lacksThreads = true;
        assertThrows(OutOfMemoryError.class, () -> start(pod().listen("127.0.0.1", 7400)));
        lacksThreads = false;
        GossipNode pod = start(pod().listen("127.0.0.1", 7400)); // a port of the network in memory
        assertChangesCross(pod, start(node("guest"), pod), "first");
    }

    static LongStream seeds() {
        return LongStream.of(Scale.seeds(10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void errorsAtRandomPlaces_leaveNoLastingDamage(long seedOfFaults) {
        Random random = new Random(seedOfFaults);
        AtomicInteger errors = new AtomicInteger();
        GossipNode seed = start(node("seed"));
        faults = call -> {
            if (random.nextInt(call.equals("clock") ? 40 : 5) == 0 && errors.incrementAndGet() <= 6) {
                throw new OutOfMemoryError("in " + call + ", with the seed " + seedOfFaults);
            }
        };
        GossipNode pod = start(pod(), seed);
        Await.until("the errors of the seed " + seedOfFaults, () -> errors.get() > 6);

        assertChangesCross(pod, seed, "seed " + seedOfFaults);
        assertConfirmTimesOut(pod);
        assertRestartedSeedIsDialed(pod, seed);
        assertEquals(Optional.empty(), pod.replica().storageFailure());
    }
}
