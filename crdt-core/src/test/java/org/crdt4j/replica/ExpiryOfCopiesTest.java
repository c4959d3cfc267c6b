// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A copy of a storage brings back expired content for the concurrent changes of its original. */
final class ExpiryOfCopiesTest {

    /** A storage that says at its first opening whether it is a copy. */
    private static final class Disk implements Storage {
        private final Storage content = new InMemoryStorage();
        private boolean isCopy;

        Disk copy() {
            Disk copy = new Disk();
            copy.replaceBy(loadSnapshot().orElseThrow());
            loadRecords().forEach(copy::append);
            copy.isCopy = true;
            return copy;
        }

        @Override
        public boolean isCopy() {
            return isCopy;
        }

        @Override
        public Optional<byte[]> loadSnapshot() {
            return content.loadSnapshot();
        }

        @Override
        public List<byte[]> loadRecords() {
            return content.loadRecords();
        }

        @Override
        public void append(byte[] record) {
            content.append(record);
        }

        @Override
        public void replaceBy(byte[] snapshot) {
            content.replaceBy(snapshot);
        }

        @Override
        public void close() {
            isCopy = false;
        }
    }

    private final SplittableRandom random = new SplittableRandom(1);
    private long nanos;
    private final Replica shop = open(new Disk());
    private final Disk original = new Disk();

    private Replica open(Disk disk) {
        return Replica.builder("site")
                .random(random)
                .time(() -> Instant.ofEpochMilli(1_000_000 + nanos / 1_000_000))
                .ticker(() -> nanos)
                .timeToLive("cart/", Duration.ofHours(1))
                .storage(disk)
                .open();
    }

    private static void fill(Replica replica, String word, int amount) {
        replica.set("cart/set").add(word);
        replica.text("cart/text").append(word);
        replica.counter("cart/count").increment(amount);
    }

    @BeforeEach
    void letTheCartExpireBesideAChange() {
        try (Replica till = open(original)) {
            fill(till, "milk", 1);
            Talk.among(shop, till);
            fill(shop, "tea", 10);
            shop.expire();
            Talk.among(shop, till);
            nanos += Duration.ofMinutes(50).toNanos();
            fill(till, "eggs", 100);
        }
        nanos += Duration.ofMinutes(20).toNanos();
        shop.expire();
        assertEquals(Set.of(), shop.names());
    }

    private static void assertWhole(Replica... replicas) {
        Talk.among(replicas);
        for (Replica replica : replicas) {
            assertEquals(Set.of("milk", "tea", "eggs"), replica.set("cart/set").snapshot());
            assertEquals("milkteaeggs", replica.text("cart/text").toString());
            assertEquals(111, replica.counter("cart/count").value());
        }
    }

    @Test
    void copy_bringsTheContentBack() {
        assertWhole(shop, open(original.copy()));
    }

    @Test
    void copy_stillDoesSo_afterARestart() {
        Disk copy = original.copy();
        open(copy).close();
        assertWhole(shop, open(copy));
    }

    @Test
    void copyOfACopy_doesSoToo() {
        Disk copy = original.copy();
        open(copy).close();
        assertWhole(shop, open(copy.copy()));
    }

    @Test
    void copyAndOriginal_bringItBackOnce() {
        Replica copy = open(original.copy());
        Replica till = open(original);
        assertNotEquals(till.id().id(), copy.id().id());
        for (Replica writer : List.of(copy, till)) {
            shop.deltasSince(writer.version()).forEach(writer::receive);
        }
        assertWhole(shop, copy, till);
    }

    @Test
    void copyOfAStorageThatHasTheContentBack_changesNothing() {
        try (Replica till = open(original)) {
            assertWhole(shop, till);
        }
        assertWhole(shop, open(original.copy()));
    }
}
