// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.junit.jupiter.api.Test;

/** What is refused each time is asked for more and more rarely; everything else as soon as ever. */
class RefusalsTest {

    private static final String TOO_LONG = "x".repeat(2_000);

    private final Replica lenient = Replica.builder("lenient").open();
    private final Replica strict = Replica.builder("strict")
            .codec(Codec.builder()
                    .limits(Limits.defaults().withMaxValueBytes(1_000))
                    .build())
            .open();

    private int asks(int digests) {
        int asks = 0;
        for (int digest = 0; digest < digests; digest++) {
            List<byte[]> replies = Talk.replies(strict, lenient.digest());
            asks += replies.isEmpty() ? 0 : 1;
            replies.forEach(reply -> Talk.replies(lenient, reply).forEach(strict::receive));
        }
        return asks;
    }

    @Test
    void refusedRow_isAskedForMoreAndMoreRarely() {
        lenient.register("long").assign(TOO_LONG);
        assertTrue(asks(100) < 12);
        assertEquals(2, asks(96), "but never for good");
    }

    @Test
    void rowThatIsNoLongerRefused_isNotHeldBackByOthersThatWere() {
        lenient.register("long").assign(TOO_LONG);
        asks(100);
        lenient.counter("sold").increment();
        asks(4);
        assertEquals(1, strict.counter("sold").value());
    }

    @Test
    void replicaThatRefusesNothing_asksEachTime() {
        for (int round = 0; round < 20; round++) {
            lenient.counter("sold").increment();
            assertEquals(1, asks(1));
        }
    }
}
