// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two types under one name hold up no replica and lose nothing, beside the last release. */
@Tag("slow")
@Tag("thresholds")
final class TypeConflictBesideAReleaseTest {

    private final Replica today = AnyRelease.withId(EveryType.replica("today"), new ReplicaId(9, 0))
            .retention(Duration.ZERO)
            .open();

    private static AnyReplica start(int number) {
        AnyReplica old = ReleasedVersion.last().start(AnyReplica.class, ReplicaProgram.class);
        old.open(number);
        return old;
    }

    private void talk(AnyReplica old) {
        for (int round = 0; round < 3; round++) {
            send(old, today.digest());
            today.receive(old.digest()).replies().forEachRemaining(reply -> send(old, reply));
        }
    }

    private void send(AnyReplica old, byte[] message) {
        old.receive(message).forEach(reply -> today.receive(reply).replies().forEachRemaining(next -> send(old, next)));
    }

    @Test
    void todaysReplicaGetsBoth_andTheOldOnesGoOnWithTheirOwn() {
        AnyReplica ofSet = start(1);
        AnyReplica ofCounter = start(2);
        ofSet.add("cart", "milk");
        ofCounter.increment("cart", 3);
        talk(ofSet);
        talk(ofCounter);
        today.<String>set("cart").add("tea");
        today.counter("cart").increment();
        today.counter("other").increment(7);
        talk(ofSet);
        talk(ofCounter);

        assertEquals(Set.of("milk", "tea"), today.set("cart").elements());
        assertEquals(4, today.counter("cart").value());
        assertEquals(3, today.version().size());
        assertEquals(EveryType.text(Set.of("milk", "tea")), ofSet.set("cart"));
        assertEquals("4", ofCounter.counter("cart"));
        assertEquals("7", ofSet.counter("other"));
    }

    @Test
    void oldReplicaCatchesUp_onceTheOtherTypeIsDeletedAndDropped() {
        AnyReplica old = start(1);
        old.add("cart", "milk");
        today.<String, String>map("cart").put("tea", "1");
        today.compact(List.of(today.version()));
        talk(old);

        today.map("cart").delete();
        today.compact(List.of(today.version()));
        talk(old);

        assertEquals(List.of(), today.typeConflicts());
        assertEquals(today.version().toText(), old.version());
    }

    @Test
    void oldReplicaThatTakesALatePushForADuplicate_removesNothingHere() {
        AnyReplica old = start(1);
        List<byte[]> pushes = new ArrayList<>();
        today.onPush(pushes::add);
        old.add("cart", "milk");
        today.<String, String>map("cart").put("tea", "1");
        old.everything().forEach(today::receive);
        today.<String>set("cart").add("jam");
        send(old, pushes.get(1));
        send(old, pushes.get(0));

        talk(old);

        assertEquals("1", today.map("cart").get("tea").orElseThrow());
        assertEquals(Set.of("milk", "jam"), today.set("cart").elements());
    }
}
