// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica that has missed more operations than a counter keeps gets its sums, also from or at the last release. */
@Tag("thresholds")
final class BusyCounterBesideAReleaseTest {

    private static final long SEED = Long.getLong("crdt4j.seed", 1);

    /* A replica repeats up to 512 events as they were made. Beyond that it asks the counter, which keeps 32 operations. */
    private static final int[] MISSED = {1, 32, 33, 200, 4_200};

    @Test
    @Tag("slow")
    void counters_converge_afterMoreMissedOperationsThanAreKept() {
        Random random = new Random(SEED);
        AnyReplica old = ReleasedVersion.last().start(AnyReplica.class, ReplicaProgram.class);
        List<AnyReplica> all = List.of(new ReplicaProgram(), old, new ReplicaProgram());
        all.forEach(replica -> replica.open(all.indexOf(replica) + 1));
        long expected = 0;
        for (int missed : MISSED) {
            for (AnyReplica writer : all) {
                expected += count(writer, missed, random);
            }
            List<byte[]> delayed = all.get(0).pushes();
            old.receive(delayed.get(missed - 1));
            for (int round = 0; round < 2; round++) { // the old replica passes on what the other two have written
                Conversation.between(all.get(0), old);
                Conversation.between(old, all.get(2));
            }
            delayed.subList(0, Math.min(missed, 50)).forEach(old::receive);
            all.forEach(AnyReplica::pushes);
            for (AnyReplica replica : all) {
                assertEquals(expected, replica.operationCounter("likes"), missed + " missed, seed " + SEED);
                assertEquals(old.version(), replica.version(), "seed " + SEED);
            }
        }
        all.get(0).incrementByOperation("likes", 5);
        all.get(0).pushes().forEach(old::receive);
        assertEquals(expected + 5, old.operationCounter("likes"), "seed " + SEED);
    }

    private static long count(AnyReplica writer, int operations, Random random) {
        long sum = 0;
        for (int made = 0; made < operations; made++) {
            int amount = random.nextInt(-50, 100);
            writer.incrementByOperation("likes", amount);
            sum += amount;
        }
        for (int other = 0; other < 520; other++) {
            writer.increment("views", 1);
        }
        return sum;
    }
}
