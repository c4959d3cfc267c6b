// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.error.LimitExceededException;
import org.junit.jupiter.api.Test;

/** A snapshot writer that has no room loses the snapshot only; any other exception is a failure of the storage. */
class SnapshotWithoutRoomTest {

    private final InMemoryStorage kept = new InMemoryStorage();
    private Runnable beforePart = () -> {};

    @Test
    void noRoom_keepsTheRecordsAndTheReplicaRunning() {
        try (Replica replica = Replica.builder("eu").storage(new Limited()).open()) {
            replica.<String>set("tags").add("before");
            beforePart = () -> {
                throw new LimitExceededException("no room");
            };

            assertThrows(LimitExceededException.class, replica::checkpoint);
            assertEquals(Optional.empty(), replica.storageFailure());
            replica.<String>set("tags").add("after");
        }
        try (Replica reopened = Replica.builder("eu").storage(kept).open()) {
            assertEquals(Set.of("before", "after"), reopened.set("tags").snapshot());
        }
    }

    @Test
    void otherException_failsTheStorage() {
        try (Replica replica = Replica.builder("eu").storage(new Limited()).open()) {
            beforePart = () -> {
                throw new IllegalStateException("broken");
            };

            assertThrows(IllegalStateException.class, replica::checkpoint);
            assertTrue(replica.stats().hasStorageFailed());
        }
    }

    private final class Limited implements Storage {

        @Override
        public Optional<byte[]> loadSnapshot() {
            return kept.loadSnapshot();
        }

        @Override
        public List<byte[]> loadRecords() {
            return kept.loadRecords();
        }

        @Override
        public void append(byte[] record) {
            kept.append(record);
        }

        @Override
        public void replaceBy(byte[] snapshot) {
            kept.replaceBy(snapshot);
        }

        @Override
        public void close() {
            kept.close();
        }

        @Override
        public SnapshotWriter beginSnapshot() {
            SnapshotWriter writer = kept.beginSnapshot();
            return new SnapshotWriter() {
                @Override
                public void add(byte[] part) {
                    beforePart.run();
                    writer.add(part);
                }

                @Override
                public void complete() {
                    writer.complete();
                }

                @Override
                public void close() {
                    writer.close();
                }
            };
        }
    }
}
