// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.house.Scale;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpPnCounter;
import org.junit.jupiter.api.Test;

/** Listeners that do not keep up get one change of each object, which leads from what they were told last to what is there. */
class SlowListenersTest {

    private static final int MORE_THAN_FIT = 10_001;

    private final AtomicLong nanos = new AtomicLong();
    private final Replica eu =
            Replica.builder("eu").id(ReplicaId.of(1)).ticker(nanos::get).open();
    private final Replica us = Replica.builder("us").id(ReplicaId.of(2)).open();
    private final Queue<Runnable> calls = new ArrayDeque<>();

    /* the thread that calls listeners gets to nothing more until its work is done by hand */
    private void stopCalls(Replica replica) {
        replica.listenerCalls().forPeersBy(calls::add);
        replica.onChange("flood", change -> {});
        Replica flood = Replica.builder("flood").open();
        Subscription pushes = flood.onPush(replica::receive);
        for (int number = 0; number < MORE_THAN_FIT; number++) {
            flood.counter("flood").increment();
        }
        pushes.close();
    }

    private void goOn() {
        while (!calls.isEmpty()) {
            calls.remove().run();
        }
    }

    private static void begin(Replica at) {
        at.set("set").addAll(List.of("a", "b"));
        at.removeWinsSet("remove wins").add("a");
        at.lastWriterWinsSet("last writer wins").add("a");
        at.counter("counter").increment(5);
        at.pnCounter("plain counter").increment(5);
        at.register("register").assign("old");
        at.multiValueRegister("votes").assign("old");
        at.map("map").put("kept", 1);
        at.map("map").put("changed", 1);
        at.map("map").put("removed", 1);
        at.multiMap("multimap").put("a", 1);
        at.counterMap("counts").increment("a");
        at.causalLog("log").append("one");
        at.document("document").update(it -> it.at("name").assign("old"));
        at.operations("set of operations", OpAddWinsSet.<String>type()).update(set -> set.add("a"));
    }

    private static void goOn(Replica at) {
        for (int round = 0; round < 3; round++) {
            at.set("set").remove("a");
            at.set("set").add("c" + round);
            at.removeWinsSet("remove wins").add("b" + round);
            at.removeWinsSet("remove wins").remove("a");
            at.lastWriterWinsSet("last writer wins").remove("a");
            at.lastWriterWinsSet("last writer wins").add("b");
            at.counter("counter").increment(-round);
            at.pnCounter("plain counter").increment(1);
            at.growOnlyCounter("new counter").increment(1);
            at.flag("flag").enable();
            at.register("register").assign("new" + round);
            at.multiValueRegister("votes").assign("new" + round);
            at.map("map").put("changed", round + 2);
            at.map("map").remove("removed");
            at.map("map").put("added", round);
            at.multiMap("multimap").put("a", round);
            at.counterMap("counts").increment("b");
            at.causalLog("log").append("more" + round);
            at.document("document").update(it -> it.at("name").assign("new"));
            int number = round;
            at.operations("set of operations", OpAddWinsSet.<String>type()).update(set -> set.add("b" + number));
            at.operations("count of operations", OpPnCounter.type()).update(count -> count.increment(2));
        }
    }

    @Test
    void mergedChangeOfEachType_isThatOfAPeerThatGetsAllAtOnce() {
        Replica twin = Replica.builder("twin").open();
        begin(us);
        Talk.exchange(us, eu);
        Talk.exchange(us, twin);
        Map<String, List<Object>> told = new TreeMap<>();
        Map<String, List<Object>> expected = new TreeMap<>();
        eu.onChange(
                "",
                change -> told.computeIfAbsent(change.name(), name -> new ArrayList<>())
                        .add(change.change()));
        twin.onChange(
                "",
                change -> expected.computeIfAbsent(change.name(), name -> new ArrayList<>())
                        .add(change.change()));
        stopCalls(eu);
        Subscription pushes = us.onPush(eu::receive);
        goOn(us);
        pushes.close();
        assertEquals(Map.of(), told);
        goOn();
        told.remove("flood");
        us.deltasSince(twin.version()).forEach(twin::receive);
        assertEquals(16, expected.size());
        /* a peer lets operations take effect one after another */
        expected.put("set of operations", List.of(new SetChange<>(Set.of("b0", "b1", "b2"), Set.of())));
        expected.put("count of operations", List.of(new ValueChange<>(BigInteger.ZERO, BigInteger.valueOf(6))));
        expected.forEach((name, changes) -> assertEquals(changes, told.get(name), name));
        assertEquals(expected.keySet(), told.keySet());
        assertTrue(eu.listenerCalls().merged() >= 16);
        assertEquals(0, eu.listenerCalls().waiting());
    }

    @Test
    void expiredEntries_areInTheMergedChange() {
        ReplicatedExpiringMap<String, Integer> present = eu.expiringMap("present");
        present.put("gone before", 1, Duration.ofSeconds(1));
        present.put("gone meanwhile", 1, Duration.ofSeconds(3));
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        present.expire();
        List<MapChange<String, ?>> told = new ArrayList<>();
        present.onChange(change -> told.add(change.change()));
        stopCalls(eu);
        present.put("new", 1, Duration.ofSeconds(9));
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        present.expire();
        goOn();
        assertEquals(1, told.size());
        assertEquals(Set.of("new"), told.get(0).added().keySet());
        assertEquals(Set.of("gone meanwhile"), told.get(0).removed().keySet());
    }

    @Test
    void expiredEntryOfANestedMap_isHeardOnce_althoughItsRemovalComesLater() {
        var type = ExpiringMap.<String, Integer>type();
        us.mapOf("rooms", type).update("hall", room -> room.put("ann", 1, Duration.ofSeconds(1)));
        Talk.exchange(us, eu);
        List<Object> told = new ArrayList<>();
        eu.mapOf("rooms", type)
                .onChange(change -> told.add(change.change().updated().keySet()));
        stopCalls(eu);

        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        eu.parts().tick(); // it leaves the removal to the author
        goOn();
        assertEquals(List.of(Set.of("hall")), told);

        stopCalls(eu);
        eu.expire();
        goOn();
        assertEquals(List.of(Set.of("hall")), told);
    }

    @Test
    void listenerThatBeginsMeanwhile_hearsOfLaterChangesOnly() {
        ReplicatedSet<String> tags = eu.set("tags");
        List<Object> early = new ArrayList<>();
        List<Object> late = new ArrayList<>();
        tags.onChange(early::add, change -> early.add(change.change()));
        stopCalls(eu);
        tags.add("a");
        tags.onChange(late::add, change -> late.add(change.change()));
        eu.onChange("tags", late::add, change -> late.add(change.change()));
        tags.add("b");
        tags.add("c");
        goOn();
        SetChange<String> rest = new SetChange<>(Set.of("b", "c"), Set.of());
        assertEquals(List.of(Set.of(), new SetChange<>(Set.of("a"), Set.of()), rest), early);
        assertEquals(List.of(Set.of("a"), Map.of("tags", Set.of("a")), rest, rest), late);
    }

    /** A follower that applies the changes has in the end what is there, however often the listeners fell behind. */
    @Test
    void randomStops_leaveNoDifference() {
        for (long seed = 0; seed < (Scale.isFull() ? 5 : 1); seed++) {
            Random random = new Random(seed);
            Replica one = Replica.builder("one").id(ReplicaId.of(3 + seed)).open();
            Map<String, Set<Object>> followed = new TreeMap<>();
            one.onChange("s", change -> {
                SetChange<?> difference = (SetChange<?>) change.change();
                Set<Object> set = followed.computeIfAbsent(change.name(), name -> new HashSet<>());
                difference.removed().forEach(element -> assertTrue(set.remove(element)));
                difference.added().forEach(element -> assertTrue(set.add(element)));
            });
            for (int stop = 0; stop < 3; stop++) {
                stopCalls(one);
                for (int step = 0; step < 300; step++) {
                    change(random.nextBoolean() ? one : us, random);
                    if (random.nextInt(9) == 0) {
                        Talk.exchange(one, us);
                    }
                    if (random.nextInt(50) == 0 && !calls.isEmpty()) {
                        calls.remove().run();
                    }
                }
                goOn();
                for (int number = 0; number < 4; number++) {
                    String name = "s" + number;
                    long failing = seed;
                    assertEquals(
                            one.set(name).snapshot(),
                            followed.getOrDefault(name, Set.of()),
                            () -> "seed " + failing + ", " + name);
                }
            }
            assertEquals(0, one.stats().listenerFailures());
        }
    }

    private static void change(Replica replica, Random random) {
        ReplicatedSet<Integer> set = replica.set("s" + random.nextInt(4));
        if (random.nextInt(6) == 0) {
            set.delete();
        } else if (random.nextInt(3) == 0) {
            set.remove(random.nextInt(4));
        } else {
            set.add(random.nextInt(4));
        }
    }

    @Test
    void executorOfTheApplication_makesAllCallsInOrder() {
        Replica own = Replica.builder("own").listenerExecutor(calls::add).open();
        List<Object> told = new ArrayList<>();
        own.set("tags").onChange(told::add, change -> told.add(change.change()));
        own.set("tags").add("a");
        us.set("tags").add("b");
        Talk.exchange(us, own);
        assertEquals(List.of(), told);
        assertEquals(3, own.listenerCalls().waiting());
        goOn();
        assertEquals(
                List.of(Set.of(), new SetChange<>(Set.of("a"), Set.of()), new SetChange<>(Set.of("b"), Set.of())),
                told);
    }
}
