// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.year;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jol.info.GraphLayout;

/** What the names of deleted operation-based objects cost for good. */
@Tag("slow")
final class DeletedNamesTest {

    /* enough to fill the buffer of recent events */
    private static final int NAMES = 3_000;
    private static final long HEAP_OF_A_NAME = 40;

    private final InMemoryStorage disk = new InMemoryStorage();

    private Replica open() {
        return Replica.builder("eu")
                .id(ReplicaId.of(1))
                .storage(disk)
                .retention(Duration.ZERO)
                .time(() -> Instant.EPOCH)
                .open();
    }

    private static void createAndDelete(Replica replica, int from, int to) {
        for (int number = from; number < to; number++) {
            var draft = replica.operations("draft/" + number, OpText.type());
            draft.update(text -> text.append("lorem ipsum"));
            draft.delete();
            if (number % 100 == 99) {
                replica.digest();
            }
        }
        replica.checkpoint();
    }

    private long heapOf(Replica replica) {
        return GraphLayout.parseInstance(replica).totalSize()
                - GraphLayout.parseInstance(disk).totalSize();
    }

    @Test
    void name_takesFewBytes_whileRunningAndRightAfterARestart() {
        System.setProperty("jol.magicFieldOffset", "true");
        System.setProperty("jol.skipDynamicAttach", "true");
        System.setProperty("jol.skipHotspotSAAttach", "true");
        long empty;
        try (Replica replica = open()) {
            empty = heapOf(replica);
            createAndDelete(replica, 0, NAMES);
            long before = heapOf(replica);
            createAndDelete(replica, NAMES, 2 * NAMES);
            long each = (heapOf(replica) - before) / NAMES;
            assertTrue(each <= HEAP_OF_A_NAME, each + " bytes while running");
        }
        try (Replica restarted = open()) {
            long each = (heapOf(restarted) - empty) / (2 * NAMES);
            assertTrue(each <= HEAP_OF_A_NAME, each + " bytes after a restart");
        }
    }
}
