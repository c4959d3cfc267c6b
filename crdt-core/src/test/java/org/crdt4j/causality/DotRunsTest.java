// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Runs of dots: each optimised method gives the same result as handling the dots one by one. */
class DotRunsTest {

    private static final ReplicaId ONE = new ReplicaId(1, 0);
    private static final ReplicaId OTHER = new ReplicaId(2, 0);
    private static final int MAX = 40;

    private static MutableCausalContext drawContext(SplittableRandom random) {
        MutableCausalContext context = new MutableCausalContext();
        for (int left = random.nextInt(8); left > 0; left--) {
            long low = 1L + random.nextInt(MAX);
            context.addInterval(random.nextBoolean() ? ONE : OTHER, low, low + random.nextInt(6));
        }
        return context;
    }

    @Property
    void theAnswerForAnEventHoldsAsFarAsACoverSays(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        MutableCausalContext context = drawContext(random);
        CausalContext other = drawContext(random).snapshot();
        DotCover plain = (origin, event) -> other.covers(new Dot(origin, event));
        List<DotCover> covers = List.of(
                context,
                other,
                other.vector(),
                plain,
                DotCover.NONE,
                context.or(other),
                context.without(other),
                other.without(plain));
        long low = 1L + random.nextInt(MAX);
        long high = low + random.nextInt(12);
        for (DotCover cover : covers) {
            long end = cover.alikeUntil(ONE, low, high);
            assertTrue(low <= end && end <= high, cover + " ends at " + end);
            boolean all = true;
            for (long event = low; event <= high; event++) {
                all &= cover.covers(ONE, event);
                if (event <= end) {
                    assertEquals(cover.covers(ONE, low), cover.covers(ONE, event));
                }
            }
            assertEquals(all, cover.coversAll(ONE, low, high));
        }
    }

    @Property
    void aContextOfRunsIsThatOfTheirDots(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        DotCollector runs = new DotCollector();
        List<Dot> dots = new ArrayList<>();
        for (int left = random.nextInt(12); left > 0; left--) {
            ReplicaId origin = random.nextBoolean() ? ONE : OTHER;
            long low = 1L + random.nextInt(MAX);
            long high = low + (random.nextBoolean() ? 0 : random.nextInt(6));
            if (low == high) {
                runs.accept(origin, low);
            } else {
                runs.acceptRun(origin, low, high);
            }
            DotConsumer single = (replica, counter) -> dots.add(new Dot(replica, counter));
            single.acceptRun(origin, low, high);
        }
        assertEquals(CausalContext.of(dots.toArray(new Dot[0])), runs.context());
    }
}
