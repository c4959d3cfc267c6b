// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The methods that 0.3.0 had for the log of a replica keep working. */
@SuppressWarnings("deprecation")
final class ReplicaLogTest {

    private static final VersionVector NOTHING = VersionVector.empty();
    private static final int PART = 1 << 16;

    private final Replica source = Replica.builder("source").open();
    private final Replica target = Replica.builder("target").open();
    private final ReplicaLog from = ReplicaLog.of(source);
    private final ReplicaLog to = ReplicaLog.of(target);

    @BeforeEach
    void write() {
        source.set("tags").add("a");
        source.set("tags").add("b");
    }

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    private void assertCopied() {
        assertEquals(Set.of("a", "b"), target.set("tags").elements());
    }

    @Test
    void uploads() {
        List<byte[]> upload = from.upload(NOTHING, PART);
        assertEquals(Set.of("tags"), to.objectsIn(upload));
        assertEquals(source.version(), to.lastEventsIn(upload));
        List<byte[]> stored = new ArrayList<>();
        assertEquals(to.receiveWhole(upload, source.id()::equals, stored::addAll), stored);
        assertCopied();
        assertEquals(List.of(), to.receiveWhole(from.upload(NOTHING, PART, PART, List::of), source.id()::equals));
    }

    @Test
    void downloads() {
        ReplicaLog.Download download = from.download(NOTHING);
        long heap = to.heap();
        to.setLineage(1);
        to.replay(to.join(download.messages()));
        assertCopied();
        assertEquals(source.version(), download.version());
        assertTrue(to.heap() > heap);
    }

    @Test
    void splitting() {
        source.counter("left out").increment();
        from.messagesOf("tags"::equals)
                .forEachRemaining(
                        message -> assertEquals(List.of(), to.replayOne(message).refusals()));
        assertCopied();
        assertEquals(0, target.counter("left out").value());
    }

    @Test
    void importing() {
        source.deltasSince(NOTHING)
                .forEach(
                        message -> assertEquals(List.of(), to.importOne(message).refusals()));
        to.imported(NOTHING);
        assertCopied();
    }

    @Test
    void goingBack() {
        to.replay(source.deltasSince(NOTHING));
        source.set("tags").remove("a");
        from.removeTraces();
        assertEquals(
                List.of("tags"),
                to.changesUntil(source).stream().map(ObjectChange::name).toList());
        assertEquals(List.of(), from.withoutWayBack(any -> true));
        from.restore(target, any -> true);
        assertEquals(Set.of("a", "b"), source.set("tags").elements());
    }

    @Test
    void patience() {
        assertEquals(Optional.of(Duration.ofDays(7)), ReplicaLog.compactionPatience(Replica.builder("any")));
    }
}
