// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.year;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jol.info.GraphLayout;

/** What the names of deleted operation-based objects cost for good. */
@Tag("long")
final class DeletedNamesTest {

    /* enough to fill the buffer of recent events */
    private static final int NAMES = 3_000;
    private static final long HEAP_OF_A_NAME = 40;

    @BeforeAll
    static void measureWithoutAnAgent() {
        System.setProperty("jol.magicFieldOffset", "true");
        System.setProperty("jol.skipDynamicAttach", "true");
        System.setProperty("jol.skipHotspotSAAttach", "true");
    }

    private static Replica open(Storage storage) {
        return Replica.builder("eu")
                .parts()
                .id(ReplicaId.of(1))
                .storage(storage)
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
    }

    private static long heapOf(Object root) {
        return GraphLayout.parseInstance(root).totalSize();
    }

    @Test
    void name_takesFewBytes() {
        try (Replica replica = open(Storage.none())) {
            createAndDelete(replica, 0, NAMES);
            long before = heapOf(replica);
            createAndDelete(replica, NAMES, 2 * NAMES);
            long each = (heapOf(replica) - before) / NAMES;
            assertTrue(each <= HEAP_OF_A_NAME, each + " bytes");
        }
    }

    @Test
    void name_takesFewBytes_rightAfterARestart() {
        InMemoryStorage disk = new InMemoryStorage();
        long empty;
        try (Replica replica = open(disk)) {
            empty = heapOf(replica) - heapOf(disk);
            createAndDelete(replica, 0, NAMES);
            replica.checkpoint();
        }
        try (Replica restarted = open(disk)) {
            long each = (heapOf(restarted) - heapOf(disk) - empty) / NAMES;
            assertTrue(each <= HEAP_OF_A_NAME, each + " bytes");
        }
    }
}
