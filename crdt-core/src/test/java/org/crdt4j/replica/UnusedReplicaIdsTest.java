// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.Test;

/** Identities that were handed over and find no successor leave the versions. */
final class UnusedReplicaIdsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private Instant now = Instant.ofEpochSecond(1_700_000_000);
    private long started;
    private Replica keeper = writer();

    private Replica start() {
        return Replica.builder("pod")
                .id(ReplicaId.of(++started))
                .time(() -> now)
                .open();
    }

    private Replica writer() {
        Replica replica = start();
        replica.counter("visits").increment();
        return replica;
    }

    private ReplicaId leave(Replica replica) {
        ReplicaId id = replica.id();
        replica.parts().succession().leave(keeper.id());
        Talk.exchange(keeper, replica);
        return id;
    }

    private void pass(int minutes) {
        keeper.parts().succession().retireUnused(HOUR);
        now = now.plus(Duration.ofMinutes(minutes));
        keeper.parts().succession().retireUnused(HOUR);
    }

    @Test
    void time_countsAcrossKeepers() {
        ReplicaId unused = leave(writer());
        pass(40);
        Replica earlier = keeper;
        keeper = writer();
        ReplicaId later = leave(earlier);
        assertTrue(keeper.version().get(unused) > 0);
        pass(40);
        assertEquals(List.of(later, keeper.id()), keeper.version().origins());
    }

    @Test
    void nightlyJob_keepsOneIdentityAndItsRights() {
        Replica first = start();
        first.boundedCounter("seats").increment(5);
        ReplicaId replicaId = leave(first);
        for (int night = 0; night < 5; night++) {
            pass(24 * 60);
            keeper.compact();
            assertEquals(List.of(keeper.id()), keeper.version().origins());
            Replica job = start();
            keeper.parts().succession().passOn(job.id());
            Talk.exchange(keeper, job);
            job.boundedCounter("seats").decrement();
            assertEquals(replicaId, leave(job));
            Invariants.check(keeper);
        }
        assertEquals(0, keeper.boundedCounter("seats").value());
    }

    @Test
    void surplus_isDropped_exceptForRights() throws InterruptedException {
        for (int life = 0; life < 80; life++) {
            Replica pod = writer();
            pod.boundedCounter("seats").increment(life % 10 == 9 ? 1 : 0);
            leave(pod);
        }
        pass(60);
        assertEquals(List.of(keeper.id()), keeper.version().origins());
        assertEquals(81, keeper.counter("visits").value());
        assertEquals(TakeResult.TAKEN, keeper.boundedCounter("seats").take(8, Duration.ZERO));
        assertEquals(
                64 + 8,
                IntStream.range(100, 200)
                        .filter(id -> keeper.parts().succession().passOn(ReplicaId.of(id)))
                        .count());
    }
}
