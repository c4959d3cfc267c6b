// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.SourceId;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Opens the directory that {@link #main} wrote with the jars of a release; never change it. */
final class StoredSkippedOffsetsTest {
    private static final SourcePartition EAST = new SourcePartition("sales", 0);
    private static final SourcePartition WEST = new SourcePartition("sales", 1);
    private static final long FIRST = 4_000_000_000L;
    private static final long NEXT = FIRST + 9_005;

    /** Leaves the skipped offsets of one partition in the snapshot, and those of another in the journal. */
    public static void main(String[] arguments) {
        Replica replica = open(Path.of(arguments[0]));
        countWithHoles(replica, EAST);
        replica.checkpoint();
        countWithHoles(replica, WEST);
        Runtime.getRuntime().halt(0);
    }

    private static void countWithHoles(Replica replica, SourcePartition log) {
        var sold = replica.operations("sold", OpCounterMap.<String>type());
        sold.skip(log, 0, FIRST);
        sell(sold, log, FIRST, "tea");
        sold.skip(log, FIRST + 1, FIRST + 4);
        sell(sold, log, FIRST + 4, "tea");
        sold.skip(log, FIRST + 5, NEXT);
    }

    @ParameterizedTest
    @EnumSource(from = "V1_0_0")
    void countContinuesBehindTheSkippedOffsets(ReleasedVersion release, @TempDir Path directory) throws IOException {
        Recordings.unzip(release + "-skipped.zip", directory);
        for (int start = 0; start < 2; start++) {
            try (Replica replica = open(directory)) {
                var sold = replica.operations("sold", OpCounterMap.<String>type());
                for (SourcePartition log : new SourcePartition[] {EAST, WEST}) {
                    assertEquals(NEXT + start, sold.position(log));
                    sell(sold, log, FIRST + 2, "skipped");
                    sell(sold, log, FIRST + 4, "repeated");
                    sell(sold, log, NEXT + start, "tea");
                }
                assertEquals(Map.of("tea", BigInteger.valueOf(6 + 2 * start)), sold.value());
                assertEquals(0, sold.pending());
                replica.checkpoint();
            }
        }
    }

    private static void sell(
            ReplicatedOperations<OpCounterMap<String>, OpCounterMap.Add<String>, ?> sold,
            SourcePartition log,
            long offset,
            String article) {
        sold.accept(
                new SourceId(log.topic(), log.partition(), offset), Instant.EPOCH, counts -> counts.increment(article));
    }

    private static Replica open(Path directory) {
        return Replica.builder("shop").storage(DurableStorage.open(directory)).open();
    }
}
