// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.BoundedCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ID with which a process has started stands for the identities that it has taken over. */
final class MemberIdsTest {
    private static final ReplicaId OFFICE = ReplicaId.of(1);
    private static final ReplicaId LEFT = ReplicaId.of(2);
    private static final ReplicaId POD = ReplicaId.of(3);

    private final Replica office = replica(OFFICE);
    private final Replica pod = replica(POD);
    private final ReplicatedBoundedCounter seats = office.boundedCounter("seats");

    private static Replica replica(ReplicaId id) {
        return Replica.builder("r" + id).id(id).open();
    }

    private void leave(ReplicaId id, long rights, ReplicaId heir) {
        Replica leaving = replica(id);
        leaving.boundedCounter("seats").increment(rights);
        leaving.parts().succession().leave(heir);
        Talk.among(office, leaving);
    }

    private void deploy() {
        seats.increment(10);
        leave(LEFT, 100, OFFICE);
        office.parts().succession().passOn(POD);
        Talk.among(office, pod);
        assertEquals(LEFT, pod.id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void killedPod_showsAndGivesUpTheRightsThatItUsedAndKept(boolean isLongAgo) {
        deploy();
        leave(ReplicaId.of(4), 5, LEFT);
        if (isLongAgo) {
            office.parts().succession().retireAbsent(POD);
        }
        assertEquals(Map.of(OFFICE, BigInteger.TEN, POD, BigInteger.valueOf(105)), seats.rightsByMember());
        office.retire(POD);
        assertEquals(List.of(OFFICE), office.version().origins());
        assertEquals(Map.of("seats", BigInteger.valueOf(105)), office.reclaimRights(POD));
        assertEquals(Map.of(OFFICE, BigInteger.valueOf(115)), seats.rightsByMember());
    }

    @Test
    void transaction_translatesToo() {
        deploy();
        office.update(tx -> {
            tx.boundedCounter("seats").transfer(1, POD);
            assertEquals(
                    101, tx.boundedCounter("seats").reclaimRights(POD, OFFICE).intValue());
        });
    }

    @Test
    void transfers_reachThePodBeforeAndAfterItsAdoption() {
        seats.increment(1);
        seats.transfer(1, POD);
        deploy();
        seats.transfer(2, POD);
        office.object("seats", BoundedCounter.type()).update(counter -> counter.transfer(4, POD)); // as 0.6.0 does
        Talk.among(office, pod);
        assertEquals(107, pod.boundedCounter("seats").ownRights().intValue());
    }

    @Test
    void predecessor_doesNotStandForItsRunningSuccessor() {
        deploy();
        Map<ReplicaId, Boolean> members = new HashMap<>(Map.of(OFFICE, true, LEFT, false, POD, true));
        office.parts().succession().membersFrom(() -> members);
        office.retire(LEFT);
        assertEquals(Map.of(), office.reclaimRights(LEFT));
        Talk.among(office, pod);
        assertEquals(100, pod.boundedCounter("seats").ownRights().intValue());

        members.put(POD, false);
        assertEquals(Map.of("seats", BigInteger.valueOf(100)), office.reclaimRights(LEFT));
    }

    @Test
    void memberThatHasReturnedAfterItsRetirement_keepsItsId() {
        seats.increment(10);
        pod.counter("visits").increment();
        Talk.among(office, pod);
        office.retire(POD);
        Talk.among(office, pod);
        Map<ReplicaId, Boolean> members = new HashMap<>(Map.of(OFFICE, true, POD, true));
        office.parts().succession().membersFrom(() -> members);
        seats.transfer(10, POD);
        Talk.among(office, pod);
        assertEquals(BigInteger.TEN, pod.boundedCounter("seats").ownRights());
        assertEquals(Map.of(POD, BigInteger.TEN), seats.rightsByMember());
        pod.boundedCounter("seats").decrement(9);
        Talk.among(office, pod);

        members.put(POD, false);
        assertEquals(Map.of("seats", BigInteger.ONE), office.reclaimRights(POD));
    }

    @Test
    void ownId_isRefused() {
        deploy();
        assertThrows(IllegalArgumentException.class, () -> pod.reclaimRights(POD));
        assertThrows(IllegalArgumentException.class, () -> pod.retire(POD));
        assertThrows(
                IllegalArgumentException.class,
                () -> pod.boundedCounter("seats").transfer(1, POD));
    }
}
