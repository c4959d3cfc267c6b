// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.systems.FourSystems;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A released node needs no classes for late events. It stores their objects, and passes them between nodes that never meet. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
@Tag("thresholds")
final class EventsThroughOlderNodeTest {

    private final AtomicReference<Instant> now = new AtomicReference<>(FourSystems.START);

    @TempDir
    private Path directory;

    @Test
    void eventsMarksAndRemovals_arrive() throws InterruptedException {
        AnyNode older = ReleasedVersion.last().start(AnyNode.class, NodeProgram.class);
        try (Replica dublin = open("dublin");
                Replica madrid = open("madrid")) {
            FourSystems inDublin = new FourSystems(dublin);
            FourSystems inMadrid = new FourSystems(madrid);
            inDublin.recordLaterEvents();
            inMadrid.recordEarlierEvents();
            visit(older, dublin, madrid);
            assertEquals(FourSystems.COMPLETE, inMadrid.shown());

            now.set(FourSystems.LATER);
            assertEquals(FourSystems.ACTIONS, inMadrid.upkeep(now.get()));
            visit(older, madrid, dublin);
            assertEquals(FourSystems.COMPLETE, inDublin.shown());
            assertEquals(0, inDublin.dueActions());

            now.set(FourSystems.END);
            assertEquals(List.of(), inDublin.upkeep(now.get()));
            visit(older, dublin, madrid);
            assertEquals(FourSystems.FORGOTTEN, inMadrid.shown());
            dublin.names().forEach(name -> assertEquals(dublin.plainValue(name), madrid.plainValue(name), name));
            assertEquals(0, older.refusals());
        } finally {
            older.stop();
        }
    }

    private Replica open(String name) {
        return Replica.builder(name)
                .storage(new InMemoryStorage())
                .time((InstantSource) now::get)
                .open();
    }

    /** The older node restarts from its directory for each visitor. */
    private void visit(AnyNode older, Replica... visitors) throws InterruptedException {
        for (Replica visitor : visitors) {
            older.start(directory, "oslo", List.of());
            try (GossipNode node =
                    GossipNode.builder(visitor).seeds(older.address()).start()) {
                assertTrue(older.await(visitor.version().toText()));
                assertTrue(node.replica().await(VersionVector.parse(older.version()), Duration.ofMinutes(2)));
            }
        }
    }
}
