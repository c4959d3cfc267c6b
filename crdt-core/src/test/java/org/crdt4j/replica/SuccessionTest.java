// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.ids.Handover;
import org.crdt4j.replica.message.Message;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replicas without a storage end and begin, and leave no more behind than if the same ones had been there all the time. */
class SuccessionTest {

    private static final int RESTARTS = 300;

    private final Random random = new Random(1);
    private final Replica keeper = replica();

    /** One that has changed nothing would take over an identity itself. */
    @BeforeEach
    void keeperHasAnIdentity() {
        count(keeper);
    }

    private Replica replica() {
        return Replica.builder("pod")
                .id(ReplicaId.random(random))
                .random(random)
                .open();
    }

    private static void count(Replica replica) {
        replica.counter("sold").increment();
        replica.pnCounter("plain").increment(2);
        replica.boundedCounter("stock").increment(3);
        replica.<String>counterMap("by shop").increment("oslo", 1);
        replica.set("tags").add("new");
    }

    private static void assertCounted(int times, Replica replica) {
        assertEquals(times, replica.counter("sold").value());
        assertEquals(2L * times, replica.pnCounter("plain").value());
        assertEquals(3L * times, replica.boundedCounter("stock").value());
        assertEquals(times, replica.<String>counterMap("by shop").get("oslo"));
        Invariants.check(replica);
    }

    /** Ends a replica in order, and begins another one. */
    private Replica restart(Replica ending) {
        ending.parts().succession().handOver(keeper.id());
        Talk.exchange(ending, keeper);
        ending.close();
        Replica next = replica();
        keeper.parts().succession().passOn(next.id());
        Talk.exchange(keeper, next);
        return next;
    }

    private long newcomerBytes() {
        return keeper.deltasSince(VersionVector.empty()).stream()
                .mapToLong(message -> message.length)
                .sum();
    }

    @Test
    void manyRestarts_leaveStateVersionAndDigestAsTheyWere() {
        Replica pod = replica();
        count(pod);
        pod = restart(pod);
        long bytes = newcomerBytes();
        int digest = keeper.digest().length;
        ReplicaId replicaId = pod.id();
        for (int restart = 0; restart < RESTARTS; restart++) {
            count(pod);
            pod = restart(pod);
            assertEquals(replicaId, pod.id());
        }
        assertCounted(RESTARTS + 2, keeper);
        assertCounted(RESTARTS + 2, pod);
        assertEquals(2, keeper.version().size());
        assertTrue(newcomerBytes() < bytes + 60, () -> newcomerBytes() + " bytes, before " + bytes);
        assertTrue(keeper.digest().length < digest + 10, () -> keeper.digest().length + " bytes, before " + digest);
    }

    @Test
    void rightsOfABoundedCounter_goToTheNextOne() {
        Replica pod = replica();
        pod.boundedCounter("stock").increment(5);
        pod = restart(pod);
        pod.boundedCounter("stock").decrement(5);
        Talk.exchange(pod, keeper);
        assertEquals(3, keeper.boundedCounter("stock").value());
    }

    @Test
    void replicaThatHasChangedSomethingBefore_keepsItsIdentityAndPassesTheOtherOn() {
        Replica pod = replica();
        count(pod);
        ReplicaId first = pod.id();
        pod.parts().succession().handOver(keeper.id());
        Talk.exchange(pod, keeper);
        Replica early = replica();
        ReplicaId second = early.id();
        keeper.parts().succession().passOn(second);
        count(early);
        Talk.exchange(keeper, early);
        assertEquals(second, early.id());
        Replica next = replica();
        assertTrue(early.parts().succession().passOn(next.id()));
        Talk.exchange(early, next);
        assertEquals(first, next.id());
        count(next);
        Talk.among(keeper, early, next);
        assertCounted(4, keeper);
    }

    @Test
    void heirThatEndsAtTheSameTime_hasAnHeirItself() {
        Replica one = replica();
        Replica other = replica();
        count(one);
        count(other);
        List<ReplicaId> replicaIds = List.of(one.id(), other.id());
        one.parts().succession().handOver(other.id());
        other.parts().succession().handOver(keeper.id());
        Talk.exchange(one, keeper);
        Talk.exchange(other, keeper);
        for (int begun = 0; begun < 2; begun++) {
            Replica next = replica();
            assertTrue(keeper.parts().succession().passOn(next.id()));
            Talk.exchange(keeper, next);
            assertTrue(replicaIds.contains(next.id()), next.id()::toString);
            count(next);
            Talk.exchange(next, keeper);
        }
        assertCounted(5, keeper);
        assertEquals(3, keeper.version().size());
    }

    /** Before it has everything, it might use a number twice. */
    @Test
    void identityOfWhichSomethingIsMissing_isNotTaken() {
        Replica pod = replica();
        Replica next = replica();
        List<byte[]> pushes = Talk.pushes(pod, SuccessionTest::count);
        byte[] last = Talk.push(pod, ending -> ending.parts().succession().handOver(next.id()));
        ReplicaId before = next.id();
        pushes.subList(1, pushes.size()).forEach(next::receive);
        next.receive(last);
        assertEquals(before, next.id());
        next.receive(pushes.get(0));
        assertNotEquals(before, next.id());
        count(next);
        assertCounted(2, next);
    }

    /** The operations of one replica on an object are counted, and one that waits is not counted yet. */
    @Test
    void identityWithAnOperationThatWaits_isNotTaken() {
        Replica pod = replica();
        Replica next = replica();
        byte[] first = Talk.push(keeper, SuccessionTest::operate);
        pod.receive(first);
        next.receive(Talk.push(pod, SuccessionTest::operate));
        next.receive(Talk.push(pod, ending -> ending.parts().succession().handOver(next.id())));
        ReplicaId before = next.id();
        next.receive(next.digest());
        assertEquals(before, next.id());
        next.receive(first);
        assertNotEquals(before, next.id());
        operate(next);
        Talk.exchange(next, keeper);
        assertEquals(3L, keeper.operations("steps", OpPnCounter.type()).value());
    }

    private static void operate(Replica replica) {
        replica.operations("steps", OpPnCounter.type()).update(OpPnCounter::increment);
    }

    @Test
    void retiredIdentity_isNotPassedOn() {
        Replica pod = replica();
        count(pod);
        ReplicaId gone = pod.id();
        pod.parts().succession().handOver(keeper.id());
        Talk.exchange(pod, keeper);
        keeper.retire(gone);
        assertFalse(keeper.parts().succession().passOn(replica().id()));
    }

    @Test
    void replicaWithAStorage_keepsItsIdentity() {
        Replica kept = Replica.builder("kept").storage(new InMemoryStorage()).open();
        ReplicaId before = kept.id();
        count(kept);
        assertFalse(kept.parts().succession().handOver(keeper.id()));
        assertEquals(before, kept.id());
    }

    @Test
    void nonsenseInTheInternalObject_isPassedOver() {
        ReplicaId forger = ReplicaId.of(9);
        AddWinsSet<String> forged =
                AddWinsSet.<String>type().create(ReplicaContext.of(forger, new HybridClock(() -> Instant.EPOCH)));
        long event = 0;
        for (String nonsense : List.of("", "x y", "1=1", "1=1 2 3 4", "1=1 2 x", "1=1,2=1 3", "1=1 " + forger)) {
            byte[] content =
                    Codec.standard().plain().encode(AddWinsSet.<String>type().format(), forged.add(nonsense));
            Message.Row row = Message.Row.ofDelta(Handover.OBJECT, AddWinsSet.type(), content);
            event++;
            keeper.receive(Talk.encode(new Message.Push(forger, event, event, event - 1, row)));
        }
        assertFalse(keeper.parts().succession().passOn(replica().id()));
        assertCounted(1, keeper);
    }
}
