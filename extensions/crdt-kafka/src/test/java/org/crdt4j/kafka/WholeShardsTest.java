// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.register.StageRegister;
import org.crdt4j.register.Stages;
import org.crdt4j.set.TwoPhaseSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What concerns all objects of a shard: their names, a prefix, conflicts of type, compaction, and a copy to other shards. */
@Tag("slow")
final class WholeShardsTest {

    private static final Stages STAGES = Stages.builder().path("new", "paid").build();
    private static final int ORDERS = 12;

    private final String name = SharedBroker.name();

    private static KafkaObjectsBuilder builder(String name, String instance, int shards) {
        return SharedBroker.builder(name)
                .instance(instance)
                .shards(shards)
                .together(object -> object.substring(0, object.indexOf('/')))
                .writeStates(Long.MAX_VALUE, Duration.ofHours(1));
    }

    @Test
    void namesArePaged_andAPrefixIsHeard_alsoAfterADisplacement() {
        try (KafkaObjects first = builder(name, "a", 2).open();
                KafkaObjects second = builder(name, "a", 2).open()) {
            int shard = first.shardOf("17/");
            first.confirm(() -> List.of("17/b", "17/a", "17/c")
                            .forEach(each -> first.counter(each).increment()))
                    .join();
            assertEquals(List.of("17/a", "17/b"), first.names(shard, "17/", "", 2));
            assertEquals(List.of("17/c"), first.names(shard, "17/", "17/b", 2));
            assertEquals(List.of(), first.names(1 - shard, "", "", 2));
            assertThrows(IllegalArgumentException.class, () -> first.names(2, "", "", 2));

            List<String> heard = new CopyOnWriteArrayList<>();
            first.onChange(shard, "17/n", change -> heard.add(change.name()));
            second.counter("17/other").increment();
            second.counter("17/new").increment();
            Await.equal(List.of("17/new"), () -> heard);
            second.counter("17/newer").increment();
            Await.equal(List.of("17/new", "17/newer"), () -> heard);
            assertEquals(1, first.stats().displaced());

            Set<String> present = new TreeSet<>();
            second.onChange(shard, "17/n", values -> present.addAll(values.keySet()), change -> {})
                    .close();
            assertEquals(Set.of("17/new", "17/newer"), present);
        }
    }

    @Test
    @Tag("long")
    void nameWithTwoTypes_holdsUpNothing() throws Exception {
        try (KafkaObjects a = builder(name, "a", 1).open();
                KafkaObjects b = builder(name, "b", 1).open()) {
            assertEquals(0, b.counter("x/other").value());
            b.engine().shards.all().get(0).inbox.paused(() -> {
                a.confirm(() -> a.<String>set("x/cart").add("milk")).join();
                b.counter("x/cart").increment(2);
                return true;
            });
            Await.until(
                    () -> a.typeConflicts(0).size() == 1 && b.typeConflicts(0).size() == 1);
            assertEquals(
                    a.engine().shards.all().get(0).inbox.position(),
                    a.engine().stateWriter.write(0).next());
            try (KafkaObjects c = builder(name, "c", 1).open()) {
                assertEquals(Set.of("milk"), c.<String>set("x/cart").elements());
                assertEquals(2, c.counter("x/cart").value());
                assertEquals(a.typeConflicts(0), c.typeConflicts(0));
            }
        }
    }

    private static Marker writeStatesAfterAMillisecond(KafkaObjects objects) throws Exception {
        long now = System.currentTimeMillis();
        Await.until(() -> System.currentTimeMillis() > now);
        objects.confirm(() -> objects.counter("x/rounds").increment()).join();
        return objects.engine().stateWriter.write(0);
    }

    private static long size(KafkaObjects objects) {
        List<byte[]> state = objects.engine().shards.all().get(0).replica.deltasSince(VersionVector.empty());
        return state.stream().mapToLong(message -> message.length).sum();
    }

    @Test
    @Tag("long")
    void tracesOfRemovals_goOnlyIfTheApplicationForgets() throws Exception {
        try (KafkaObjects a = builder(name, "a", 1).open()) {
            IntStream.range(0, 300)
                    .forEach(key -> a.<String, Integer>map("x/map").put("key " + key, key));
            IntStream.range(1, 300)
                    .forEach(key -> a.<String, Integer>map("x/map").remove("key " + key));
            writeStatesAfterAMillisecond(a);
            writeStatesAfterAMillisecond(a);
            long before = size(a);
            assertTrue(before > 300L * "key 1".length(), before + " bytes");
            try (KafkaObjects b =
                    builder(name, "b", 1).forgetAfter(Duration.ofMillis(1)).open()) {
                writeStatesAfterAMillisecond(b); // records the age of the traces
                writeStatesAfterAMillisecond(b);
                assertTrue(size(b) < before / 5, size(b) + " of " + before);
                Await.equal(true, () -> size(a) < before / 5);
                a.<String, Integer>map("x/map").put("key 1", -1);
                Await.equal(
                        Optional.of(-1), () -> b.<String, Integer>map("x/map").get("key 1"));
                writeStatesAfterAMillisecond(b);
            }
            try (KafkaObjects c = builder(name, "c", 1).open()) {
                assertEquals(
                        Map.of("key 0", 0, "key 1", -1),
                        c.<String, Integer>map("x/map").view());
            }
        }
    }

    private static void fill(KafkaObjects objects) {
        for (int order = 0; order < ORDERS; order++) {
            String id = order + "/";
            objects.update(id, tx -> {
                tx.<String>set(id + "items").add("tea " + id);
                tx.counter(id + "total").increment(3);
            });
            objects.text(id + "note").append("for " + id);
        }
    }

    private static void assertFilled(KafkaObjects objects, int times, int others) {
        for (int order = 0; order < ORDERS; order++) {
            String id = order + "/";
            assertEquals(Set.of("tea " + id), objects.<String>set(id + "items").elements());
            assertEquals(3L * times, objects.counter(id + "total").value());
            assertEquals(("for " + id).repeat(times), objects.text(id + "note").toString());
        }
        assertEquals(
                3 * ORDERS + others,
                IntStream.range(0, objects.shards())
                        .map(shard -> objects.names(shard, "", "", 1_000).size())
                        .sum());
    }

    @Test
    @Tag("long")
    void copyToAMultiple_takesAllTypes() {
        String more = SharedBroker.name();
        Set<String> large = LargeSet.elements();
        try (KafkaObjects a = builder(name, "a", 2).open()) {
            fill(a);
            a.stageRegister("1/stage", "order", STAGES).advance("paid");
            a.<String>set("2/large").addAll(large);
        }
        try (KafkaObjects a = builder(name, "a", 2).open()) { // which does not know the stages
            assertThrows(IncompatibleTypeException.class, () -> a.copyTo(builder(SharedBroker.name(), "a", 1)));
        }
        try (KafkaObjects a =
                builder(name, "a", 2).type(StageRegister.of("order", STAGES)).open()) {
            a.copyTo(builder(more, "a", 4));
            assertEquals(
                    Reason.WRONG_TOPIC,
                    assertThrows(KafkaObjectsException.class, () -> a.copyTo(builder(more, "a", 4)))
                            .reason());
            assertThrows(UnsupportedOperationException.class, () -> a.copyTo(builder(SharedBroker.name(), "a", 1)));
        }
        try (KafkaObjects a = builder(more, "a", 4).open()) {
            assertEquals("paid", a.stageRegister("1/stage", "order", STAGES).stage());
            assertEquals(large, a.<String>set("2/large").elements());
            assertFilled(a, 1, 2);
            fill(a);
        }
        try (KafkaObjects b =
                builder(more, "b", 4).type(StageRegister.of("order", STAGES)).open()) {
            assertEquals("paid", b.stageRegister("1/stage", "order", STAGES).stage());
            assertFilled(b, 2, 2);
        }
    }

    @Test
    void copyToAnotherNumber_refusesWhatOnlyLooksEmpty() {
        try (KafkaObjects a = builder(name, "a", 2).open()) {
            a.object("x/revoked", TwoPhaseSet.<String>type()).update(set -> {
                set.add("token");
                set.remove("token");
            });
            String refusal = assertThrows(
                            UnsupportedOperationException.class, () -> a.copyTo(builder(SharedBroker.name(), "a", 1)))
                    .getMessage();
            assertTrue(refusal.contains("'x/revoked': take a multiple of 2"), refusal);
        }
    }

    @Test
    void copyToAnotherNumber_takesTheValues() {
        String fewer = SharedBroker.name();
        try (KafkaObjects a = builder(name, "a", 3).open()) {
            fill(a);
            a.copyTo(builder(fewer, "a", 2));
        }
        try (KafkaObjects b = builder(fewer, "b", 2).open()) {
            assertFilled(b, 1, 0);
        }
    }
}
