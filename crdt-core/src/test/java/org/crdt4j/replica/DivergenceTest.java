// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** An identity that is used twice: a replica lost its state, and made other events under the same numbers. */
class DivergenceTest {

    private final Replica firstLife = replica(5);
    private final Replica secondLife = replica(5);
    private final Replica witness = replica(7);
    private final List<Divergence> heardByWitness = new ArrayList<>();
    private final List<Divergence> heardBySecond = new ArrayList<>();

    DivergenceTest() {
        witness.onDivergence(heardByWitness::add);
        secondLife.onDivergence(heardBySecond::add);
    }

    private static Replica replica(long id) {
        return Replica.builder("replica" + id)
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochMilli(1_000))
                .retention(Duration.ZERO)
                .open();
    }

    private void meet() {
        Talk.among(firstLife, witness);
        assertEquals(witness.version(), secondLife.version(), "the test is about equal versions");
        Talk.among(secondLife, witness);
        for (Replica replica : List.of(secondLife, witness)) {
            Invariants.check(replica);
            assertEquals(witness.version(), replica.version());
        }
        assertEquals(witness.names(), secondLife.names());
        long alarms = witness.stats().divergences();
        Talk.among(secondLife, witness);
        assertEquals(alarms, witness.stats().divergences(), "they are equal now");
    }

    @Test
    void alarm_tellsBothSidesWhatEitherHolds() {
        firstLife.set("cart").add("milk");
        secondLife.set("basket").add("bread");
        meet();
        assertEquals(1, heardBySecond.size());
        Divergence divergence = heardBySecond.get(0);
        assertEquals(witness.id(), divergence.peer());
        assertEquals(1, divergence.version().get(secondLife.id()));
        assertEquals(
                List.of("basket", "cart"),
                divergence.differences().stream()
                        .map(Divergence.Difference::name)
                        .sorted()
                        .toList());
        Divergence.Difference cart = divergence.differences().stream()
                .filter(difference -> difference.name().equals("cart"))
                .findFirst()
                .orElseThrow();
        assertEquals("[]", cart.here().object().value());
        assertEquals("[milk]", cart.there().object().value());
        assertEquals(CausalContext.empty(), cart.here().dots());
        assertEquals(CausalContext.of(firstLife.id(), 1), cart.there().dots());
        assertNotEquals(cart.here().fingerprint(), cart.there().fingerprint());
        assertTrue(divergence.toString().contains("[milk]"), divergence::toString);

        assertEquals(1, heardByWitness.size());
        assertEquals(secondLife.id(), heardByWitness.get(0).peer());
        assertEquals(
                Set.of(cart.here().dots(), cart.there().dots()),
                Set.copyOf(heardByWitness.get(0).differences().stream()
                        .filter(difference -> difference.name().equals("cart"))
                        .flatMap(difference -> List.of(
                                difference.here().dots(), difference.there().dots())
                                .stream())
                        .toList()));
    }

    @Test
    void alarm_doesNotNameAnInternalObject() {
        firstLife.compaction().watermark("places", Instant.ofEpochMilli(1));
        secondLife.set("basket").add("bread");
        meet();
        Divergence divergence = heardBySecond.get(0);
        assertEquals(
                "(internal data of crdt4j)", divergence.differences().get(0).name());
        assertFalse(divergence.toString().contains("watermarks"), divergence::toString);
    }

    @Test
    void countsThatOverflowTogether_endAtTheLimit_andHoldUpNoOtherObject() {
        for (Replica life : List.of(firstLife, secondLife)) {
            int number = life == firstLife ? 1 : 2;
            life.counter("up").increment(Long.MAX_VALUE - number);
            life.counterMap("down").decrement("key", Long.MAX_VALUE - number);
            life.set("tags" + number).add(number);
        }
        meet();
        assertEquals(Long.MAX_VALUE, witness.counter("up").value());
        assertEquals(Long.MIN_VALUE, witness.counterMap("down").get("key"));
        assertEquals(Set.of("up", "down", "tags1", "tags2"), witness.names());
    }

    @Test
    void whatEitherHeld_isThereAtBoth() {
        for (Replica life : List.of(firstLife, secondLife)) {
            String mine = life == firstLife ? "first" : "second";
            life.set("mark of the " + mine).add("x");
            life.set("set").addAll(List.of("common", mine));
            life.removeWinsSet("removeWins").add(mine);
            life.lastWriterWinsSet("written").add(mine);
            life.growOnlySet("grown").add(mine);
            life.map("map").put(mine, 1);
            life.multiMap("multi").put("key", mine);
            life.counter("counter").increment(life == firstLife ? 10 : 7);
            life.pnCounter("plain").increment(life == firstLife ? 10 : 7);
            life.<String>counterMap("counters").increment(mine, 3);
            life.multiValueRegister("several").assign(mine);
            life.flag("flag of " + mine).enable();
            life.causalLog("log").append(mine);
            life.document("document")
                    .update(document -> document.at("by " + mine).assign(mine));
        }
        meet();
        Set<String> both = Set.of("first", "second");
        for (Replica replica : List.of(secondLife, witness)) {
            assertEquals(Set.of("common", "first", "second"), replica.set("set").snapshot());
            assertEquals(both, replica.removeWinsSet("removeWins").snapshot());
            assertEquals(both, replica.lastWriterWinsSet("written").snapshot());
            assertEquals(both, replica.growOnlySet("grown").snapshot());
            assertEquals(both, replica.map("map").snapshot().keySet());
            assertEquals(Map.of("key", both), replica.multiMap("multi").snapshot());
            assertEquals(BigInteger.valueOf(17), replica.counter("counter").bigValue());
            assertEquals(BigInteger.TEN, replica.pnCounter("plain").bigValue(), "it cannot tell the lives apart");
            assertEquals(both, replica.counterMap("counters").snapshot().keySet());
            assertEquals(both, replica.multiValueRegister("several").values());
            assertTrue(replica.flag("flag of first").isEnabled());
            assertTrue(replica.flag("flag of second").isEnabled());
            assertEquals(both, Set.copyOf(replica.causalLog("log").snapshot()));
        }
    }

    /** Random events of two lives, among them the same element under different numbers and different ones under the same. */
    @Test
    void whateverWasVisibleOnOneSide_isVisibleOnAll() {
        for (long seed = 0; seed < Scale.of(50); seed++) {
            String story = "seed " + seed;
            SplittableRandom random = new SplittableRandom(seed);
            List<Replica> lives = List.of(replica(5), replica(5));
            Replica first = replica(3 + random.nextInt(2) * 4);
            Replica second = replica(1 + random.nextInt(2) * 8);
            int events = 1 + random.nextInt(20);
            Map<String, Set<Object>> visible = new TreeMap<>();
            for (Replica life : lives) {
                life.set("life " + lives.indexOf(life)).add("x");
                for (int event = 0; event < events; event++) {
                    change(life, random);
                }
                while (life.version().get(life.id()) < 2 * events + 2) {
                    life.set("life " + lives.indexOf(life)).add("as many events");
                }
                elements(life)
                        .forEach((name, elements) -> visible.computeIfAbsent(name, key -> new HashSet<>())
                                .addAll(elements));
            }
            Talk.among(lives.get(0), first);
            Talk.among(first, second);
            List<Replica> cluster = List.of(lives.get(1), first, second);
            for (int round = 0; round < 4; round++) {
                Talk.among(cluster.toArray(new Replica[0]));
            }
            assertEquals(visible, elements(first), story);
            for (Replica replica : cluster) {
                Invariants.check(replica);
                assertEquals(first.version(), replica.version(), story);
                assertEquals(elements(first), elements(replica), story);
            }
        }
    }

    private static void change(Replica replica, SplittableRandom random) {
        String name = "object " + random.nextInt(3);
        String element = "e" + random.nextInt(6);
        switch (random.nextInt(5)) {
            case 0 -> replica.set("set " + name).remove(element);
            case 1 -> replica.map("map " + name).put(element, 1);
            case 2 -> replica.multiMap("multi " + name).put(element, random.nextInt(3));
            case 3 -> replica.causalLog("log " + name).append(element + random.nextInt(1000));
            default -> replica.set("set " + name).add(element);
        }
    }

    private static Map<String, Set<Object>> elements(Replica replica) {
        Map<String, Set<Object>> elements = new TreeMap<>();
        for (String name : replica.names()) {
            elements.put(
                    name,
                    switch (name.substring(0, 3)) {
                        case "map" -> Set.copyOf(replica.map(name).snapshot().entrySet());
                        case "mul" ->
                            replica.multiMap(name).snapshot().entrySet().stream()
                                    .flatMap(entry ->
                                            entry.getValue().stream().map(value -> Map.entry(entry.getKey(), value)))
                                    .collect(Collectors.toSet());
                        case "log" -> Set.copyOf(replica.causalLog(name).snapshot());
                        default -> Set.copyOf(replica.set(name).snapshot());
                    });
        }
        return elements;
    }
}
