// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes compare their registered classes when a link opens. */
@Tag("slow")
final class ClassConflictGossipTest extends LiveNodes {
    private static final Flight FLIGHT = new Flight("DUB", "MAD");

    private final Replica dublin = open("dublin", Codec.builder().register(Flight.class, 100));

    record Flight(String from, String to) {}

    record Swapped(String to, String from) {}

    @Override
    Transport newTransport() {
        return new InMemoryNetwork(new Random(1)).transport();
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Threads.platform(prefix);
    }

    private static Replica open(String name, Codec.Builder classes) {
        return Replica.builder(name).codec(classes.build()).open();
    }

    @Test
    void swappedComponents_areNamedByBothNodes_whichRefuseEachOthersData() throws Exception {
        Replica madrid = open("madrid", Codec.builder().register(Swapped.class, 100));
        Replica oslo = open("oslo", Codec.builder().register(Flight.class, 100));
        Semaphore refusals = new Semaphore(0);
        NodeListener counting = new NodeListener() {
            @Override
            public void rejected(RejectReason reason, String remote) {
                refusals.release(reason == RejectReason.REFUSED_DATA ? 1 : 0);
            }
        };
        dublin.register("before").assign(FLIGHT);
        try (CapturedLog log = new CapturedLog()) {
            GossipNode seed = start(builder(Participant.of(dublin)));
            GossipNode wrong = start(builder(Participant.of(madrid)).listener(counting), seed);
            assertTrue(log.await("dublin: class 100", "Flight[from, to] here", "Swapped[to, from]"), log::toString);
            assertTrue(log.await("madrid: class 100", "Swapped[to, from] here", "Flight[from, to]"), log::toString);

            start(builder(Participant.of(oslo)), seed);
            madrid.register("back").assign(new Swapped("DUB", "MAD"));
            dublin.register("after").assign(FLIGHT);
            assertTrue(oslo.await(dublin.version(), TIMEOUT));
            refusals.drainPermits();
            refusals.acquire(3); // the push and further digests have arrived

            assertFalse(wrong.awaitCatchUp(Duration.ZERO));
            assertTrue(seed.stats().rejects().containsKey(RejectReason.REFUSED_DATA));
        }
        assertEquals(Set.of("back"), madrid.names());
        assertEquals(Set.of("after", "before"), dublin.names());
        assertEquals(Set.of("after", "before"), oslo.names());
        assertEquals(
                Set.of("IncompatibleTypeException"), dublin.stats().refused().keySet());
    }

    @Test
    void declaredReordering_raisesNoAlarm() throws Exception {
        Replica madrid = open("madrid", Codec.builder().register(Swapped.class, 100, ClassHistory.start("from", "to")));
        dublin.register("out").assign(FLIGHT);
        GossipNode seed = start(builder(Participant.of(dublin)));
        GossipNode other = start(builder(Participant.of(madrid)), seed);
        assertTrue(madrid.await(dublin.version(), TIMEOUT));
        assertEquals(
                Optional.of(new Swapped("MAD", "DUB")), madrid.register("out").value());
        assertFalse(other.stats().rejects().containsKey(RejectReason.REFUSED_DATA));
        assertEquals(Map.of(), madrid.stats().refused());
    }
}
