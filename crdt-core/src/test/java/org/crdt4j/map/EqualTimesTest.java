// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.replica.Replica;
import org.crdt4j.set.LastWriterWinsSet;
import org.junit.jupiter.api.Test;

/** At an equal time, a write replaces what its copy has seen, whichever replica ID is greater. */
final class EqualTimesTest {

    private static final Instant TIME = Instant.parse("2020-05-01T10:00:00Z");

    private static void inBothOrders(BiConsumer<ReplicaId, ReplicaId> check) {
        check.accept(new ReplicaId(1, 0), new ReplicaId(2, 0));
        check.accept(new ReplicaId(2, 0), new ReplicaId(1, 0));
    }

    private static void exchange(Replica one, Replica other) {
        one.deltasSince(other.version()).forEach(other::receive);
        other.deltasSince(one.version()).forEach(one::receive);
    }

    @Test
    void stateBasedTypes() {
        inBothOrders((first, second) -> {
            var map = new LastWriterWinsMap<String, String>(first);
            map.put("removed", "old", TIME);
            map.put("replaced", "old", TIME);
            var laterMap = new LastWriterWinsMap<String, String>(second).merge(map);
            map.join(laterMap.remove("removed", TIME));
            map.join(laterMap.put("replaced", "new", TIME));
            assertEquals(Map.of("replaced", "new"), map.value());

            var set = new LastWriterWinsSet<String>(first);
            set.add("a", TIME);
            set.join(new LastWriterWinsSet<String>(second).merge(set).remove("a", TIME));
            assertEquals(Set.of(), set.value());

            var register = new LastWriterWinsRegister<String>(first);
            register.assign("old", TIME);
            register.join(
                    new LastWriterWinsRegister<String>(second).merge(register).assign("new", TIME));
            assertEquals(Optional.of("new"), register.value());
        });
    }

    /* Each replica writes after the other one, so one of them has the smaller ID. */
    @Test
    void operationBasedTypes() {
        Replica ann = Replica.builder("ann").open();
        Replica bob = Replica.builder("bob").open();
        for (Replica writer : List.of(ann, bob, ann)) {
            String value = writer == ann ? "ann" : "bob";
            writer.operations("map", OpLastWriterWinsMap.type()).update(it -> it.put("a", value, TIME));
            writer.operations("register", OpLastWriterWinsRegister.type()).update(it -> it.assign(value, TIME));
            exchange(ann, bob);
            for (Replica reader : List.of(ann, bob)) {
                assertEquals(
                        Map.of("a", value),
                        reader.operations("map", OpLastWriterWinsMap.type()).value());
                assertEquals(
                        Optional.of(value),
                        reader.operations("register", OpLastWriterWinsRegister.type())
                                .value());
            }
        }
    }

    @Test
    void operationBasedTypes_countMicroseconds() {
        Replica replica = Replica.builder("ann").open();
        Instant later = TIME.plusNanos(1_000);
        var map = replica.operations("map", OpLastWriterWinsMap.type());
        map.update(it -> it.put("a", "paid", later));
        map.update(it -> it.put("a", "created", TIME));
        map.update(it -> it.remove("a", TIME));
        assertEquals(Map.of("a", "paid"), map.value());
        var register = replica.operations("register", OpLastWriterWinsRegister.type());
        register.update(it -> it.assign("paid", later));
        register.update(it -> it.assign("created", TIME));
        assertEquals(Optional.of("paid"), register.value());
    }
}
