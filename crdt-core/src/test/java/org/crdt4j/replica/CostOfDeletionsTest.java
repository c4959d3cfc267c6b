// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.crdt4j.replica.inspect.HeapSize;
import org.crdt4j.sequence.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleted content makes neither the deltas nor the heap of a replica without a node large. */
final class CostOfDeletionsTest {

    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private final Replica shop = Replica.builder("shop").time(() -> now).open();
    private final Replica office = Replica.builder("office").time(() -> now).open();

    private void fill(int objects) {
        for (int product = 0; product < 500; product++) {
            shop.map("products/" + product % objects).put(product, "x".repeat(100));
        }
    }

    private void deleteOneCartAnHour(int hours) {
        for (int hour = 0; hour < hours; hour++) {
            now = now.plusSeconds(3_600);
            shop.set("cart/" + now).add("tea");
            shop.set("cart/" + now).delete();
        }
    }

    private int send() {
        List<byte[]> deltas = shop.deltasSince(office.version());
        deltas.forEach(office::receive);
        assertEquals(shop.version(), office.version());
        return deltas.stream().mapToInt(delta -> delta.length).sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 500})
    void nightlyDelta_hasOnlyTheChanges(int objects) {
        fill(objects);
        send();
        for (int day = 0; day < 3; day++) {
            deleteOneCartAnHour(24);
            int bytes = send();
            assertTrue(bytes < 5_000, bytes + " bytes");
        }
    }

    @Test
    void deletedObjects_stayFew_andGoWithACheckpoint() {
        fill(1);
        for (int day = 0; day < 30; day++) {
            deleteOneCartAnHour(24);
            assertTrue(shop.stats().objects() < 200, shop.stats()::toString);
        }
        shop.checkpoint(); // the retention of the last carts begins here
        now = now.plusSeconds(3_600);
        shop.checkpoint();
        assertEquals(1, shop.stats().objects());
    }

    @Test
    void rewrittenText_keepsNoRoomForItsOldCharacters() {
        Text page = new Text();
        for (int version = 0; version < 100; version++) {
            page.replace(0, page.length(), "0123456789".repeat(1_000));
        }
        long heap = HeapSize.ofValue(page);
        assertTrue(heap < 500_000, heap + " bytes");
    }
}
