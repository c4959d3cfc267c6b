// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import org.crdt4j.counter.PnCounter;
import org.junit.jupiter.api.Test;

/** Two common mistakes get a message that a user can read, with the remedy. */
class MessagesOfRefusalsTest {

    @Test
    void timeFromTheFuture_isShownAsADate() {
        Instant now = Instant.parse("2026-03-02T09:00:00Z");
        Replica replica = Replica.builder("eu").time(() -> now).open();

        Exception refusal = assertThrows(
                IllegalArgumentException.class, () -> replica.map("prices").put("tea", 3, now.plusSeconds(120)));

        assertEquals(
                "the time of this write, 2026-03-02T09:02:00Z, is more than maxSkew ahead of this replica's clock, which"
                        + " allows times up to 2026-03-02T09:01:00Z. Pass the time at which the change happened, in"
                        + " milliseconds if it is a number, and check the clock",
                refusal.getMessage());
    }

    @Test
    void countBeyondALong_namesTheMethodThatReadsIt() {
        PnCounter counter = new PnCounter();
        PnCounter other = counter.fork();
        counter.increment(Long.MAX_VALUE);
        other.increment(1);
        counter.merge(other);

        assertEquals(
                "the count does not fit into a long: read it with bigValue()",
                assertThrows(ArithmeticException.class, counter::value).getMessage());
    }
}
