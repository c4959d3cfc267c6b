// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.StaleReplicaException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.Retirements;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;
import org.junit.jupiter.api.Test;

/** Replicas that are gone for good leave the versions; if they are back after all, nothing is lost and nothing counts twice. */
class RetirementTest {

    private final Replica eu = replica(1);
    private final Replica us = replica(2);
    private final Replica asia = replica(3);

    private static Replica replica(long id) {
        return Replica.builder("r" + id).id(ReplicaId.of(id)).open();
    }

    private static void countIn(Replica... replicas) {
        for (Replica replica : replicas) {
            replica.counter("sold").increment(5);
            replica.pnCounter("plain").increment(7);
            replica.set("tags").add(replica.name());
        }
    }

    private static void assertCounts(int increments, Replica... replicas) {
        for (Replica replica : replicas) {
            assertEquals(5L * increments, replica.counter("sold").value());
            assertEquals(7L * increments, replica.pnCounter("plain").value());
            Invariants.check(replica);
            assertEquals(replicas[0].version(), replica.version());
            assertEquals(0, replica.stats().divergences());
        }
    }

    @Test
    void retiredReplica_leavesEveryVersionAndWhatItDidStays() {
        countIn(eu, us, asia);
        Talk.among(eu, us, asia);
        eu.retire(asia.id());
        Talk.among(eu, us);
        assertCounts(3, eu, us);
        assertEquals(List.of(eu.id(), us.id()), us.version().origins());
        assertEquals(Set.of("plain", "sold", "tags"), us.names());
        eu.set("tags").remove("r3");
        countIn(us);
        Talk.among(eu, us);
        assertCounts(4, eu, us);
        assertEquals(Set.of("r1", "r2"), us.set("tags").snapshot());
    }

    @Test
    void versionsAndMessages_areAsShortAsIfTheRetiredHadNeverBeenThere() {
        countIn(eu, us);
        Talk.among(eu, us);
        int digest = eu.digest().length;
        int version = eu.version().toText().length();
        for (int id = 10; id < 60; id++) {
            Replica guest = replica(id);
            countIn(guest);
            Talk.exchange(eu, guest);
            eu.retire(guest.id());
        }
        Talk.among(eu, us);
        assertCounts(52, eu, us);
        assertEquals(2, us.version().size());
        assertTrue(
                us.version().toText().length() <= version + 4,
                () -> us.version().toText());
        assertTrue(us.digest().length <= digest + 4, () -> us.digest().length + " bytes, before " + digest);
        us.set("tags").add("more");
        for (byte[] message : eu.deltasSince(us.version())) {
            assertTrue(message.length < 200, () -> message.length + " bytes for nothing new");
        }
    }

    @Test
    void eventsThatOnlySomebodyElseHas_areNotLost() {
        countIn(eu, us, asia);
        Talk.among(eu, us, asia);
        countIn(asia);
        Talk.exchange(us, asia);
        eu.retire(asia.id());
        Talk.among(eu, us);
        assertCounts(4, eu, us);
        Talk.among(eu, us);
        assertEquals(2, us.version().size(), "whoever retires somebody does so again when more comes to light");
        assertCounts(4, eu, us);
    }

    @Test
    void retiredReplicaThatIsBack_isRefusedThenGoesOnUnderANewIdentity() {
        countIn(eu, us, asia);
        Talk.among(eu, us, asia);
        ReplicaId before = asia.id();
        countIn(asia);
        asia.set("tags").remove("r1");
        us.retire(before);
        Talk.among(eu, us);
        byte[] push = Talk.push(asia, replica -> replica.set("tags").add("late"));
        StaleReplicaException refusal = assertThrows(StaleReplicaException.class, () -> eu.receive(push));
        assertTrue(refusal.getMessage().contains("new replica ID"), refusal::getMessage);
        Talk.among(eu, us, asia);
        assertEquals(before.nextIncarnation(), asia.id());
        assertEquals(1, asia.stats().identities());
        countIn(asia);
        Talk.among(eu, us, asia);
        Talk.among(eu, us, asia);
        assertCounts(5, eu, us, asia);
        assertEquals(Set.of("r2", "r3", "late"), eu.set("tags").snapshot());
        assertFalse(eu.version().origins().contains(before));
    }

    @Test
    void twoThatRetireEachOther_goOnTogether() {
        countIn(eu, us, asia);
        Talk.among(eu, us, asia);
        countIn(eu, us);
        eu.retire(us.id());
        us.retire(eu.id());
        countIn(eu, us);
        Talk.among(eu, us, asia);
        Talk.among(eu, us, asia);
        Talk.among(eu, us, asia);
        assertCounts(7, eu, us, asia);
        countIn(eu, us, asia);
        Talk.among(eu, us, asia);
        assertCounts(10, eu, us, asia);
    }

    @Test
    void newcomer_getsWhatTheRetiredHaveDone() {
        countIn(eu, asia);
        Talk.among(eu, asia);
        eu.retire(asia.id());
        Talk.among(eu, us);
        assertCounts(2, eu, us);
        Replica late = replica(4);
        us.deltasSince(late.version()).forEach(late::receive);
        assertCounts(2, eu, us, late);
    }

    @Test
    void versionFromBefore_isStillUnderstood() throws InterruptedException {
        countIn(eu, asia);
        Talk.among(eu, asia);
        VersionVector old = eu.version();
        eu.retire(asia.id());
        Talk.among(eu, us);
        assertTrue(us.await(old, Duration.ZERO));
        assertTrue(us.await(eu.version(), Duration.ZERO));
        assertTrue(us.compact(List.of(old, eu.version())));
    }

    @Test
    void retirement_isKept() {
        SpoilableStorage storage = new SpoilableStorage();
        countIn(asia);
        Replica kept = Replica.builder("kept").storage(storage).open();
        countIn(kept);
        Talk.among(kept, asia);
        kept.retire(asia.id());
        for (int opening = 0; opening < 2; opening++) {
            kept.close();
            kept = Replica.builder("kept").storage(storage).open();
            assertEquals(Set.of(kept.id()), Set.copyOf(kept.version().origins()));
            assertCounts(2, kept);
            kept.checkpoint();
        }
    }

    /** Its storage may lack the last events, so the replica that opens it has another identity. */
    @Test
    void replicaThatEndedUncleanly_isRetiredByTheNextOneOfItsStorage() {
        InMemoryStorage kept = new InMemoryStorage();
        Storage unclean = new UncleanStorage(kept);
        countIn(eu);
        Replica replica = Replica.builder("kept").storage(kept).open();
        for (int crash = 1; crash <= 3; crash++) {
            countIn(replica);
            Talk.among(replica, eu);
            replica = Replica.builder("kept").storage(unclean).open();
            assertEquals(crash, replica.id().incarnation());
            Talk.among(replica, eu);
            Talk.among(replica, eu);
            assertCounts(crash + 1, replica, eu);
            assertEquals(Set.of(eu.id(), replica.id()), Set.copyOf(eu.version().origins()));
        }
    }

    /* as after a loss of power */
    private record UncleanStorage(Storage storage) implements Storage {

        @Override
        public Optional<byte[]> loadSnapshot() {
            return storage.loadSnapshot();
        }

        @Override
        public List<byte[]> loadRecords() {
            return storage.loadRecords();
        }

        @Override
        public boolean mayHaveForgotten() {
            return true;
        }

        @Override
        public void append(byte[] record) {
            storage.append(record);
        }

        @Override
        public void replaceBy(byte[] snapshot) {
            storage.replaceBy(snapshot);
        }

        @Override
        public void close() {
            storage.close();
        }
    }

    /** The process may die at any moment, also between the two. */
    @Test
    void crashBetweenHearingOfTheRetirementAndTakingTheNewIdentity_doesNoHarm() {
        List<SpoilableStorage> moments = new ArrayList<>();
        SpoilableStorage storage = new SpoilableStorage();
        Replica back = Replica.builder("back").storage(storage).open();
        countIn(eu, back);
        Talk.among(eu, back);
        countIn(back);
        ReplicaId before = back.id();
        eu.retire(before);
        List<byte[]> answer = eu.deltasSince(back.version());
        for (byte[] message : answer) {
            moments.add(storage.copy());
            storage.replacing = () -> moments.add(storage.copy());
            back.receive(message);
        }
        assertTrue(moments.size() > answer.size(), "there is a moment within");
        for (SpoilableStorage moment : moments) {
            Replica peer = replica(9);
            eu.deltasSince(peer.version()).forEach(peer::receive);
            Replica again = Replica.builder("back").storage(moment).open();
            Talk.among(again, peer);
            Talk.among(again, peer);
            assertCounts(3, again, peer);
            assertEquals(before.nextIncarnation(), again.id());
        }
    }

    @Test
    void nobodyRetiresItself_andNobodyUnknown() {
        countIn(eu);
        VersionVector version = eu.version();
        assertThrows(IllegalArgumentException.class, () -> eu.retire(eu.id()));
        eu.retire(ReplicaId.of(77));
        assertEquals(version, eu.version());
        assertThrows(IllegalArgumentException.class, () -> eu.set(Retirements.OBJECT));
    }

    @Test
    void retirement_isToldToNobodyWhoListensToObjects() {
        List<ObjectChange<?>> heard = new ArrayList<>();
        countIn(asia);
        Talk.among(eu, asia);
        eu.onChange("", heard::add);
        eu.retire(asia.id());
        assertEquals(List.of(), heard);
    }

    /** Whoever believed it would count all that the other one does from now on as seen. */
    @Test
    void retirementUpToWhatNobodyCanHaveReached_isPassedOver() {
        countIn(eu, us, asia);
        Talk.among(eu, us, asia);
        ReplicaId forger = ReplicaId.of(9);
        GrowOnlySet<String> forged =
                GrowOnlySet.<String>type().create(ReplicaContext.of(forger, new HybridClock(() -> Instant.EPOCH)));
        String text = new Retirements.Retirement(asia.id(), Long.MAX_VALUE, forger, 1).toText();
        byte[] content =
                Codec.standard().plain().encode(GrowOnlySet.<String>type().format(), forged.add(text));
        Message.Row row = Message.Row.ofDelta(Retirements.OBJECT, GrowOnlySet.type(), content);
        eu.receive(Talk.encode(new Message.Push(forger, 1, 1, 0, row)));
        Talk.among(eu, us);
        countIn(asia);
        Talk.among(eu, us, asia);
        assertCounts(4, eu, us, asia);
    }

    @Test
    void refusalOfTheRetirements_doesNotNameTheirObject() {
        countIn(eu, us, asia);
        Talk.among(eu, us, asia);
        eu.retire(asia.id());
        ReplicaId faulty = ReplicaId.of(9);
        AddWinsSet<String> set =
                AddWinsSet.<String>type().create(ReplicaContext.of(faulty, new HybridClock(() -> Instant.EPOCH)));
        byte[] content =
                Codec.standard().plain().encode(AddWinsSet.<String>type().format(), set.add("text"));
        Message.Row row = Message.Row.ofDelta(Retirements.OBJECT, AddWinsSet.type(), content);
        byte[] push = Talk.encode(new Message.Push(faulty, 1, 1, 0, row));
        String message =
                assertThrows(CrdtException.class, () -> eu.receive(push)).getMessage();
        assertTrue(message.startsWith("the library's internal data is "), message);
    }

    @Test
    void identitiesThatApproachTheLimitOfMessages_areReportedOnce_retiredOrNot() {
        Codec codec = Codec.builder()
                .limits(Codec.standard().limits().withMaxReplicas(20))
                .build();
        Replica keeper = Replica.builder("keeper").codec(codec).open();
        List<Object> warned = new ArrayList<>();
        Logger logger = Logger.getLogger("org.crdt4j.replica");
        Filter before = logger.getFilter();
        logger.setFilter(line -> !(line.getMessage().contains("maxReplicas") && warned.add(line.getParameters()[0])));
        try {
            for (int pod = 0; pod < 14; pod++) {
                Replica killed = Replica.builder("pod").open();
                killed.counter("sold").increment();
                killed.deltasSince(keeper.version()).forEach(keeper::receive);
                if (pod % 2 == 0) {
                    keeper.retire(killed.id());
                }
                keeper.digest();
            }
        } finally {
            logger.setFilter(before);
        }
        assertEquals(List.of(11), warned);
    }
}
