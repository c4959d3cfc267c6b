// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/** Programs with maps, sets and counters. The one with a stored map runs on all releases. */
public final class CollectionStories implements Stories {
    private static final int BUSES = 20;
    private static final Duration A_WHILE = Duration.ofMinutes(15);

    private final VirtualCluster cluster = new VirtualCluster();
    private final Replica ann = cluster.open(1);
    private final Replica bob = cluster.open(2);
    private final Replica cyd = cluster.open(3);

    @Override
    public Map<String, Supplier<String>> programs(Path stored) {
        return Map.ofEntries(
                Map.entry("late put into a stored map", () -> latePutIntoAStoredMap(stored)),
                Map.entry("first put with its own time", this::firstPutWithItsOwnTime),
                Map.entry("older put of a newcomer", this::olderPutOfANewcomer),
                Map.entry("older writes of a retired replica", this::olderWritesOfARetiredReplica),
                Map.entry("reset during a long absence", this::resetDuringALongAbsence),
                Map.entry("deletion beside a change", this::deletionBesideAChange),
                Map.entry("leases", () -> leases(true)),
                Map.entry("leases without expire()", () -> leases(false)),
                Map.entry("transactions and listeners", this::transactionsAndListeners),
                Map.entry("every type", this::everyType),
                Map.entry(
                        "random collections", () -> RandomStory.play(CollectionWorkload.class, Duration.ofMinutes(1))),
                Map.entry(
                        "random collections, 40 days away",
                        () -> RandomStory.play(CollectionWorkload.class, Duration.ofDays(40))));
    }

    private static HybridTimestamp at(Instant time) {
        return HybridTimestamp.of(time.toEpochMilli(), 0);
    }

    private void forEachBus(Consumer<String> write) {
        for (int bus = 0; bus < BUSES; bus++) {
            cluster.tick();
            write.accept("bus " + bus);
        }
    }

    private Replica openStored(Path directory) {
        return cluster.open(cluster.builder(4).storage(DurableStorage.open(directory, Durability.PROCESS_CRASH)));
    }

    @Override
    public void store(Path directory) {
        try (Replica depot = openStored(directory)) {
            forEachBus(bus -> depot.map("places").put(bus, "depot", at(cluster.now())));
        }
    }

    private String latePutIntoAStoredMap(Path stored) {
        cluster.pass(A_WHILE, ann, bob);
        try (Replica depot = openStored(stored)) {
            int found = depot.map("places").size();
            return found + " " + latePutAfterRemovals(depot, depot);
        }
    }

    private String firstPutWithItsOwnTime() {
        forEachBus(bus -> ann.map("places").put(bus, "depot"));
        return latePutAfterRemovals(ann, bob);
    }

    private String latePutAfterRemovals(Replica remover, Replica lateWriter) {
        Instant measured = cluster.tick();
        forEachBus(bus -> remover.map("places").remove(bus));
        cluster.pass(A_WHILE, remover, bob);
        lateWriter.map("places").put("bus 0", "harbour", at(measured));
        cluster.sync(remover, bob);
        return Subjects.text(bob.map("places").snapshot());
    }

    private String olderPutOfANewcomer() {
        cyd.map("places").put("bus 0", "harbour");
        forEachBus(bus -> ann.map("places").put(bus, "depot"));
        forEachBus(bus -> ann.map("places").remove(bus));
        cluster.pass(A_WHILE, ann, bob);
        cluster.sync(ann, bob, cyd);
        return Subjects.text(ann.map("places").snapshot());
    }

    private String olderWritesOfARetiredReplica() {
        var type = LastWriterWinsMap.<String, String>type();
        forEachBus(bus -> cyd.lastWriterWinsSet("running").add(bus));
        forEachBus(bus -> cyd.mapOf("cities", type).update("Oslo", places -> places.put(bus, "depot")));
        cluster.pass(A_WHILE, ann, bob, cyd);
        cyd.lastWriterWinsSet("running").add("bus 0");
        cyd.mapOf("cities", type).update("Oslo", places -> places.put("bus 0", "harbour"));
        ann.retire(cyd.id());
        forEachBus(bus -> ann.lastWriterWinsSet("running").remove(bus));
        forEachBus(bus -> ann.mapOf("cities", type).update("Oslo", places -> places.remove(bus)));
        cluster.pass(Duration.ofDays(10), ann, bob);
        cluster.pass(A_WHILE, ann, bob, cyd);
        return Subjects.text(List.of(
                ann.lastWriterWinsSet("running").snapshot(),
                ann.mapOf("cities", type).snapshot()));
    }

    private String resetDuringALongAbsence() {
        cyd.counter("fines").increment(300);
        cluster.pass(A_WHILE, ann, bob, cyd);
        cyd.counter("fines").increment(2);
        ann.counter("fines").reset();
        cluster.pass(A_WHILE, ann, bob);
        ann.retire(cyd.id());
        cluster.pass(Duration.ofDays(200), ann, bob);
        cluster.pass(A_WHILE, ann, bob, cyd);
        return String.valueOf(ann.counter("fines").value());
    }

    private String deletionBesideAChange() {
        ann.set("cart").addAll(List.of("milk", "tea"));
        ann.counterMap("stock").increment("tea", 7);
        cluster.pass(A_WHILE, ann, bob, cyd);
        cyd.set("cart").add("eggs");
        cyd.counterMap("stock").increment("tea", 1);
        ann.set("cart").delete();
        ann.counterMap("stock").delete();
        cluster.pass(Duration.ofDays(3), ann, bob);
        cluster.pass(A_WHILE, ann, bob, cyd);
        return Subjects.text(
                List.of(bob.set("cart").snapshot(), bob.counterMap("stock").snapshot()));
    }

    private String leases(boolean expires) {
        ann.expiringMap("online").put("ann", "here", Duration.ofMinutes(10));
        bob.expiringMap("online").put("bob", "here", Duration.ofMinutes(10));
        List<Object> seen = new ArrayList<>();
        for (int step = 0; step < 3; step++) {
            cluster.pass(Duration.ofMinutes(7), ann, bob, cyd);
            if (expires) {
                cyd.expiringMap("online").expire();
            }
            seen.add(cyd.expiringMap("online").snapshot());
            seen.add(step == 0 && ann.expiringMap("online").renew("ann"));
        }
        return Subjects.text(seen);
    }

    private String transactionsAndListeners() {
        List<String> heard = new ArrayList<>();
        bob.onChange("", change -> heard.add(change.name()));
        ann.update(tx -> tx.set("orders").add("first"));
        cluster.pass(A_WHILE, ann, bob);
        try {
            ann.update(tx -> {
                tx.set("orders").add("second");
                tx.boundedCounter("stock").decrement(1);
            });
        } catch (RuntimeException refusal) {
            heard.add(refusal.getClass().getSimpleName());
        }
        ann.counter("visits").increment();
        cluster.pass(Duration.ofDays(30), ann, bob);
        return Subjects.text(List.of(heard, bob.set("orders").snapshot(), bob.names()));
    }

    private String everyType() {
        Replica eu = cluster.open(AnyRelease.withId(EveryType.replica("eu"), new ReplicaId(5, 0)));
        Replica us = cluster.open(AnyRelease.withId(EveryType.replica("us"), new ReplicaId(6, 0)));
        EveryType.change(eu, "eu");
        EveryType.change(us, "us");
        cluster.pass(A_WHILE, eu, us);
        return EveryType.values(us).entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
    }
}
