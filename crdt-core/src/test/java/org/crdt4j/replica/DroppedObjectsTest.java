// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.BatchLimits;
import org.junit.jupiter.api.Test;

/**
 * An object that was empty is dropped, and begins again with an empty clock. Its state says nothing of what was removed before; who gets it
 * must not take that for new when it comes late.
 */
class DroppedObjectsTest {

    private static final BatchLimits ONE_NAME = new BatchLimits(1, 1, 2);

    private final Replica eu = open(1, new InMemoryStorage());
    private final Replica us = open(2, new InMemoryStorage());
    private final InMemoryStorage asianStorage = new InMemoryStorage();
    private Replica asia = open(3, asianStorage);

    private static Replica open(long id, InMemoryStorage storage) {
        return Replica.builder("replica" + id)
                .id(ReplicaId.of(id))
                .storage(storage)
                .retention(Duration.ZERO)
                .batchLimits(ONE_NAME)
                .open();
    }

    private byte[] addition;
    private byte[] removal;
    private byte[] later;

    /* eu removes what us has added, drops the object, and adds something else; asia gets that by a scan that is cut off */
    private void scanTheSecondLife() {
        addition = Talk.push(us, replica -> replica.set("a").add("old"));
        eu.receive(addition);
        removal = Talk.push(eu, replica -> replica.set("a").remove("old"));
        eu.digest();
        assertEquals(1, eu.stats().collected());
        later = Talk.push(eu, replica -> replica.set("a").add("new"));
        us.receive(removal);
        us.receive(later);
        eu.set("b").add("y");
        List<byte[]> scan = Talk.answer(eu, asia);
        assertEquals(2, scan.size());
        Talk.deliver(eu, asia, scan.get(0));
        assertEquals(Set.of("new"), asia.set("a").snapshot());
        assertEquals(VersionVector.empty(), asia.version());
    }

    private void assertAllAgree() {
        Talk.among(eu, us, asia);
        for (Replica replica : List.of(eu, us, asia)) {
            assertEquals(Set.of("new"), replica.set("a").snapshot());
            assertEquals(eu.version(), replica.version());
            assertEquals(0, replica.stats().divergences());
        }
    }

    @Test
    void additionOfTheFirstLife_thatComesAfterTheSecond_isKnownToBeRemoved() {
        scanTheSecondLife();
        asia.receive(addition);
        assertEquals(Set.of("new"), asia.set("a").snapshot());
        asia.receive(removal);
        asia.receive(later);
        assertTrue(asia.version().covers(us.version()));
        assertAllAgree();
    }

    @Test
    void snapshot_knowsItToo() {
        scanTheSecondLife();
        for (int opening = 0; opening < 2; opening++) {
            asia.checkpoint();
            asia.close();
            asia = open(3, asianStorage);
        }
        asia.receive(addition);
        asia.receive(removal);
        assertEquals(Set.of("new"), asia.set("a").snapshot());
        assertAllAgree();
    }

    @Test
    void emptyObject_isNotDroppedBeforeAllOfItsFirstLifeHasCome() {
        scanTheSecondLife();
        byte[] last = Talk.push(eu, replica -> replica.set("a").remove("new"));
        asia.receive(last);
        asia.digest();
        asia.receive(addition);
        assertEquals(Set.of(), asia.set("a").snapshot());
    }

    @Test
    void peerOfSuchAPeer_isToldOfItToo() {
        scanTheSecondLife();
        Replica africa = open(4, new InMemoryStorage());
        asia.deltasSince(africa.version()).forEach(africa::receive);
        assertEquals(Set.of("new"), africa.set("a").snapshot());
        africa.receive(addition);
        africa.receive(removal);
        assertEquals(Set.of("new"), africa.set("a").snapshot());
        Talk.among(eu, africa);
        assertAllAgree();
        assertEquals(Set.of("new"), africa.set("a").snapshot());
    }
}
