// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.HandleInternals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node of the last release stores and passes on the counts of a topic with holes. */
@Tag("slow")
final class SkippedOffsetsAcrossVersionsTest {

    private static void send(byte[] message, AnyCounts one, AnyCounts other) {
        other.receive(message).forEach(reply -> send(reply, other, one));
    }

    private static void exchange(AnyCounts one, AnyCounts other) {
        send(one.digest(), one, other);
        send(other.digest(), other, one);
    }

    @Test
    void oldNode_hasTheSameCounts_andPassesThemOn() {
        for (long seed : Scale.seeds(20)) {
            Random random = new Random(seed);
            AnyCounts old = ReleasedVersion.last().start(AnyCounts.class, CountsProgram.class);
            CountsProgram reader = new CountsProgram();
            long next = 4_000_000_000L;
            reader.sold().skip(CountsProgram.SALES, 0, next);
            exchange(reader, old);
            List<byte[]> pushes = new ArrayList<>();
            reader.replica.onPush(pushes::add);
            for (int sales = 1; sales <= 30; sales++) {
                long offset = next + random.nextInt(random.nextInt(8) == 0 ? 9_000 : 3);
                HandleInternals.acceptRange(
                        reader.sold(),
                        CountsProgram.SALES,
                        next,
                        offset + 2,
                        Map.of(offset, counts -> counts.increment("tea")));
                next = offset + 2;
                if (sales % 10 == 0) {
                    Collections.shuffle(pushes, random);
                    pushes.subList(random.nextInt(3), pushes.size()).forEach(old::receive);
                    pushes.clear();
                    old.restart();
                    exchange(reader, old);
                    CountsProgram fresh = new CountsProgram();
                    exchange(fresh, old);
                    List<Object> expected = List.of(Map.of("tea", BigInteger.valueOf(sales)), next, 0);
                    assertEquals(expected, old.counted(), "seed " + seed);
                    assertEquals(expected, fresh.counted(), "seed " + seed);
                }
            }
        }
    }
}
