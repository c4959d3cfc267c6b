// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A space that is read all the time is not held for each read, and behaves the same. */
class FrequentReadsTest {

    record Stock(int sold) {}

    private final Spaces spaces =
            Spaces.builder("shop").store(new MemoryStore()).memory(1).open();
    private final Space space = spaces.space("read");
    private final ReplicatedCounter counter = space.counter("sold");
    private final ReplicatedDocument document = space.document("stock");

    @BeforeEach
    void readOften() {
        sell(1);
        assertSold(1);
    }

    @AfterEach
    void close() {
        spaces.close();
    }

    private void sell(int total) {
        space.confirm(() -> space.update(tx -> {
                    tx.counter("sold").increment();
                    tx.document("stock").write(new Stock(total));
                    assertSold(total);
                }))
                .join();
    }

    private void assertSold(int expected) {
        for (int read = 0; read < 300; read++) {
            assertEquals(expected, counter.value());
            assertEquals(new Stock(expected), document.read(Stock.class));
        }
    }

    @Test
    void changes_areSeen_alsoAfterUnloadingAndDeleting() {
        sell(2);
        assertSold(2);

        assertEquals(0, spaces.space("other").counter("sold").value());
        sell(3);
        assertSold(3);

        space.delete();
        assertSold(0);
    }

    @Test
    void readInsideAnotherSpace_isRefused() {
        try (Spaces others = Spaces.builder("others").store(new MemoryStore()).open()) {
            for (int round = 0; round < 10; round++) {
                assertSold(1);
                others.space("other").update(tx -> assertThrows(IllegalStateException.class, counter::value));
            }
        }
    }

    @Test
    void readAfterClosing_isRefused() {
        spaces.close();

        assertThrows(IllegalStateException.class, counter::value);
        assertThrows(IllegalStateException.class, () -> document.read(Stock.class));
    }
}
