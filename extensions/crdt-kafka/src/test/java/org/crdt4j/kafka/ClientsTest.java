// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pool of consumers. */
@Tag("slow")
final class ClientsTest {

    private static boolean borrow(Clients clients, int consumers) {
        return consumers == 0 || clients.reading(reader -> borrow(clients, consumers - 1));
    }

    @Test
    @Tag("long")
    void idleConsumersAreClosed_exceptForTwo() {
        try (Clients clients = SharedBroker.clients()) {
            long start = System.nanoTime();
            assertTrue(borrow(clients, 5));
            assertEquals(0, clients.closeIdleReaders(start));
            assertEquals(3, clients.closeIdleReaders(System.nanoTime() + TimeUnit.MINUTES.toNanos(1)));
        }
    }
}
