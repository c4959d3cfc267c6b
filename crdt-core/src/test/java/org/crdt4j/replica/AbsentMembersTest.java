// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.StaleReplicaException;
import org.crdt4j.replica.ids.Handover;
import org.junit.jupiter.api.Test;

/** What a node does about a member that is absent for long only shortens versions. */
class AbsentMembersTest {

    private final Replica eu = replica(1);
    private final Replica us = replica(2);
    private final Replica pod = replica(3);

    private static Replica replica(long id) {
        return Replica.builder("r" + id).id(ReplicaId.of(id)).open();
    }

    private static void restock(Replica... replicas) {
        for (Replica replica : replicas) {
            replica.boundedCounter("stock").increment(10);
            replica.set("tags").add(replica.name());
        }
        Talk.among(replicas);
    }

    private static Object turns(Replica replica) {
        return replica.state().objects().get(Handover.OBJECT).crdt().value();
    }

    @Test
    void absentMember_leavesTheVersions_andIsRetiredOnlyOnce() {
        restock(eu, us, pod);
        eu.parts().succession().retireAbsent(pod.id());
        Talk.among(eu, us);
        VersionVector version = us.version();
        assertEquals(List.of(eu.id(), us.id()), version.origins());
        assertTrue(us.state().received().isGone(pod.id()));
        us.parts().succession().retireAbsent(pod.id());
        us.parts().succession().retireAbsent(us.id());
        us.parts().succession().retireAbsent(ReplicaId.of(77));
        assertEquals(version, us.version());
        Invariants.check(us);
    }

    @Test
    void memberThatWasCutOff_keepsItsIdentityAndItsRights_alsoAtAPeerThatHasRestarted() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica before = Replica.builder("kept").storage(storage).open()) {
            restock(before, pod);
            before.parts().succession().retireAbsent(pod.id());
            before.checkpoint();
        }
        Replica kept = Replica.builder("kept").storage(storage).open();
        assertEquals(List.of(kept.id()), kept.version().origins());
        Talk.among(kept, pod);

        kept.receive(Talk.push(pod, back -> back.boundedCounter("stock").decrement(10)));

        assertEquals(10, kept.boundedCounter("stock").value());
        assertEquals(ReplicaId.of(3), pod.id());
        assertFalse(kept.state().received().isGone(pod.id()));
        Talk.among(kept, pod, eu);
        assertEquals(Set.of(kept.id(), pod.id()), Set.copyOf(eu.version().origins()));
        assertEquals(1, eu.state().received().retirements().size());
        Invariants.check(kept);
    }

    @Test
    void absentMembers_noLongerHoldUpCompaction_evenIfTheyHaveOnlyRead() {
        AtomicLong millis = new AtomicLong(1_700_000_000_000L);
        Replica[] all = new Replica[3];
        Arrays.setAll(
                all,
                id -> Replica.builder("r" + id)
                        .id(ReplicaId.of(id))
                        .time(() -> Instant.ofEpochMilli(millis.get()))
                        .open());
        all[1].counter("visits").increment();
        for (int round = 0; round < 3; round++) {
            Arrays.stream(all).forEach(Replica::compact);
            Talk.among(all);
            millis.addAndGet(60_000);
        }
        all[0].counter("visits").increment();
        millis.addAndGet(3_600_000);
        all[0].compact();
        assertEquals(
                Set.of(all[1].id(), all[2].id()), all[0].compaction().waitsFor().keySet());

        all[0].parts().succession().retireAbsent(all[1].id());
        all[0].parts().succession().retireAbsent(all[2].id());
        millis.addAndGet(60_000);
        all[0].compact();
        assertEquals(Set.of(), all[0].compaction().waitsFor().keySet());
    }

    @Test
    void operator_canStillRetireItForGood() {
        restock(eu, pod);
        eu.parts().succession().retireAbsent(pod.id());
        eu.retire(pod.id());
        byte[] push = Talk.push(pod, back -> back.set("tags").add("late"));
        assertThrows(StaleReplicaException.class, () -> eu.receive(push));
    }

    /* returns a process that uses the identity of the pod */
    private Replica successor() {
        restock(eu, pod);
        pod.parts().succession().handOver(eu.id());
        Talk.exchange(eu, pod);
        Replica next = replica(4);
        eu.parts().succession().passOn(next.id());
        Talk.among(eu, next);
        assertEquals(ReplicaId.of(3), next.id());
        return next;
    }

    @Test
    void identityThatWasHandedOver_endsWithItsLastUser() {
        successor();
        eu.parts().succession().retireAbsent(ReplicaId.of(3));
        assertTrue(eu.version().get(ReplicaId.of(3)) > 0);
        eu.parts().succession().retireAbsent(ReplicaId.of(4));
        assertEquals(List.of(eu.id()), eu.version().origins());
        assertEquals(Set.of("HOLDER " + ReplicaId.of(3) + " " + ReplicaId.of(4) + " 0"), turns(eu));
    }

    @Test
    void successorThatWasCutOff_isRetiredAgainWhenItIsKilled() {
        Replica next = successor();
        eu.parts().succession().retireAbsent(ReplicaId.of(4));
        next.boundedCounter("stock").decrement(10);
        Talk.among(eu, next);
        assertEquals(10, eu.boundedCounter("stock").value());
        assertTrue(eu.version().get(ReplicaId.of(3)) > 0);
        eu.parts().succession().retireAbsent(ReplicaId.of(4));
        assertEquals(List.of(eu.id()), eu.version().origins());
    }

    @Test
    void heirThatWasCutOff_stillPassesOnAnIdentityWithRights() {
        restock(eu, us, pod);
        pod.parts().succession().handOver(us.id());
        Talk.among(eu, us, pod);
        eu.parts().succession().retireAbsent(us.id());
        assertEquals(List.of(eu.id()), eu.version().origins());
        Talk.among(eu, us);
        Replica next = replica(4);
        assertTrue(us.parts().succession().passOn(next.id()));
        Talk.among(eu, us, next);
        next.boundedCounter("stock").decrement(10);
        Talk.among(eu, us, next);
        assertEquals(20, eu.boundedCounter("stock").value());
    }
}
