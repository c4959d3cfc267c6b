// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.crdt4j.checks.schedules.control.Scenario.pick;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.checks.schedules.control.Scenario.Plan;
import org.crdt4j.checks.schedules.control.Scheduler.Task;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/** Threads that meet at one object of a replica. */
final class ObjectScenarios {

    private ObjectScenarios() {}

    /** A reader is about to publish the value of an object while a writer changes it. The writer must read its own write. */
    static Plan publish(Random random, List<Kind<?>> kinds) {
        Kind<?> kind = pick(random, kinds);
        Replica twin = Replicas.open(1);
        kind.in(twin, "x").write(0);
        kind.in(twin, "x").write(1001);
        Object expected = kind.in(twin, "x").read(0);
        return new Plan(kind.name(), threads -> {
            Kind<?>.Held object = kind.in(Replicas.open(1), "x");
            object.write(0);
            for (int n = 0; n < (Replicas.ARE_SMALL ? 0 : 255); n++) {
                object.read(0);
            }
            threads.together(() -> object.read(0), () -> {
                object.write(1001);
                assertEquals(expected, object.read(0), "a write is not read by its writer");
            });
            assertEquals(expected, object.read(0), "a write is not read at the end");
        });
    }

    /** Three threads use a new name. A peer and a restart must then show what the replica shows, and no event is missing. */
    static Plan firstUse(Random random, List<Kind<?>> kinds) {
        Kind<?> kind = pick(random, kinds);
        boolean sharesHandle = random.nextBoolean();
        List<byte[]> pushed =
                Replicas.pushes(Replicas.open(2), peer -> kind.in(peer, "x").write(1004));
        return new Plan(kind.name(), threads -> {
            InMemoryStorage storage = new InMemoryStorage();
            Replica replica = Replicas.builder(1).storage(storage).open();
            Kind<?>.Held shared = sharesHandle ? kind.in(replica, "x") : null;
            Supplier<Kind<?>.Held> handle = () -> sharesHandle ? shared : kind.in(replica, "x");
            threads.together(
                    () -> {
                        handle.get().write(1000);
                        handle.get().read(0);
                    },
                    () -> replica.update(tx -> kind.in(tx, "x").write(1002)),
                    () -> {
                        handle.get().read(1);
                        pushed.forEach(replica::receive);
                    });
            Replica peer = Replicas.open(3);
            Replicas.copy(replica, peer);
            replica.close();
            Replica again = Replicas.builder(1).storage(storage).open();
            for (int which = 0; which < kind.reads().size(); which++) {
                if (!kind.name().equals("boundedCounter") || which < 2) {
                    assertEquals(handle.get().read(which), kind.in(peer, "x").read(which), "at a peer");
                }
                assertEquals(handle.get().read(which), kind.in(again, "x").read(which), "after a restart");
            }
            if (kind.name().endsWith("ounter")) {
                assertEquals(1001L + 1003 + 1005, handle.get().read(0), "the sum");
            }
        });
    }

    /** Of two types under one new name, exactly one is refused. */
    static Plan twoTypes(Random random) {
        boolean inTransaction = random.nextBoolean();
        return new Plan("", threads -> {
            Replica replica = Replicas.open(1);
            AtomicInteger refused = new AtomicInteger();
            Function<Runnable, Task> counting = write -> () -> {
                try {
                    write.run();
                } catch (IllegalArgumentException otherType) {
                    refused.incrementAndGet();
                }
            };
            threads.together(
                    counting.apply(() -> replica.counter("x").increment()),
                    counting.apply(
                            inTransaction
                                    ? () -> replica.update(tx -> tx.set("x").add(1))
                                    : () -> replica.set("x").add(1)));
            assertEquals(1, refused.get(), "refusals");
            assertTrue(replica.typeConflicts().isEmpty(), "a conflict of types");
        });
    }

    /** An object is deleted or expires, and is dropped, while an old handle writes and reads. */
    static Plan oldHandle(Random random, List<Kind<?>> kinds) {
        Kind<?> kind = pick(
                random, kinds.stream().filter(each -> each.delete() != null).toList());
        boolean expires = random.nextBoolean() && !kind.name().matches("op.*|tree");
        String written = TableKinds.objectOf(kind, "x");
        return new Plan(kind.name() + " expires=" + expires, threads -> {
            AtomicLong millis = new AtomicLong(Replicas.NOW.toEpochMilli());
            InstantSource clock = () -> Instant.ofEpochMilli(millis.get());
            ReplicaBuilder builder = Replicas.builder(1)
                    .time(clock)
                    .ticker(() -> millis.get() * 1_000_000)
                    .retention(Duration.ofMinutes(1));
            Replica replica = (expires ? builder.timeToLive("x", Duration.ofMinutes(10)) : builder).open();
            Kind<?>.Held old = kind.in(replica, "x");
            old.write(0);
            if (!expires) {
                old.delete();
            }
            for (int n = 0; n < (Replicas.ARE_SMALL ? 2 : 300); n++) {
                old.read(0);
            }
            replica.compact();
            replica.expire();
            millis.addAndGet(3_600_000);
            threads.together(
                    () -> {
                        replica.expire();
                        replica.compact();
                        replica.digest();
                    },
                    () -> {
                        old.write(1000);
                        for (int which = 0; which < kind.reads().size(); which++) {
                            assertEquals(
                                    replica.parts().readTogether(read(kind, replica, which)),
                                    old.read(which),
                                    "own write");
                        }
                        assertTrue(
                                replica.names().contains(written)
                                        && replica.plainValue(written).isPresent(),
                                "the write is lost");
                    },
                    () -> {
                        old.read(0);
                        old.read(0);
                    });
            Replica peer = Replicas.builder(2).time(clock).open();
            Replicas.copy(replica, peer);
            for (int which = 0; which < kind.reads().size(); which++) {
                assertEquals(kind.in(peer, "x").read(which), old.read(which), "at a peer");
            }
            assertTrue(replica.names().contains(written), "the write is lost at the end");
        });
    }

    private static Supplier<Object> read(Kind<?> kind, Replica replica, int which) {
        return () -> kind.in(replica, "x").read(which);
    }

    /** One call of a live view, also an inherited one, has the result that it has before or after a change. */
    static Plan views(Random random) {
        Map.Entry<String, Function<Replica, Object>> call = pick(random, callsOfViews());
        Consumer<Replica> fill = r -> r.update(tx -> {
            for (int n = 1; n <= 2; n++) {
                tx.map("map").put(n, n);
                tx.counterMap("counterMap").increment(n);
                tx.set("set").add(n);
            }
            tx.list("list").addAll(List.of(1, 1, 2));
            tx.text("text").append("abc");
        });
        Consumer<Replica> change = r -> r.update(tx -> {
            tx.map("map").putAll(Map.of(3, 3, 4, 4));
            tx.map("map").remove(1);
            tx.counterMap("counterMap").increment(3);
            tx.set("set").addAll(List.of(3, 4));
            tx.set("set").remove(1);
            tx.list("list").edit(List.of(1, 1, 2), List.of(2, 3));
            tx.text("text").delete(0, 2);
        });
        Replica twin = Replicas.open(1);
        fill.accept(twin);
        Object before = call.getValue().apply(twin);
        change.accept(twin);
        List<Object> right = List.of(before, call.getValue().apply(twin));
        return new Plan(call.getKey(), threads -> {
            Replica replica = Replicas.open(1);
            fill.accept(replica);
            threads.together(() -> change.accept(replica), () -> {
                Object result = call.getValue().apply(replica);
                assertTrue(right.contains(result), result + " is neither of " + right);
            });
        });
    }

    private static List<Map.Entry<String, Function<Replica, Object>>> callsOfViews() {
        List<Map.Entry<String, Function<Replica, Object>>> calls = new ArrayList<>();
        Map<String, Function<Replica, Map<Integer, ?>>> maps = new TreeMap<>(Map.of(
                "map", r -> r.<Integer, Integer>map("map").view(),
                "counterMap", r -> r.<Integer>counterMap("counterMap").view()));
        maps.forEach((name, view) -> {
            calls.add(Map.entry(
                    name + ".getOrDefault",
                    r -> ""
                            + Collections.<Integer, Object>unmodifiableMap(view.apply(r))
                                    .getOrDefault(3, "none")));
            calls.add(Map.entry(name + ".copyOf", r -> Map.copyOf(view.apply(r))));
            calls.add(Map.entry(name + ".hashCode", r -> view.apply(r).hashCode()));
        });
        calls.add(Map.entry("set.containsAll", r -> r.set("set").elements().containsAll(List.of(1, 3))));
        calls.add(Map.entry("set.equals", r -> r.set("set").elements().equals(Set.of(2, 3))));
        calls.add(Map.entry("text.chars", r -> r.text("text").chars().sum()));
        calls.add(Map.entry(
                "set.toArray",
                r -> new TreeSet<>(List.of(r.set("set").elements().toArray()))));
        calls.add(Map.entry("list.lastIndexOf", r -> r.list("list").elements().lastIndexOf(2)));
        calls.add(Map.entry("list.copyOf", r -> List.copyOf(r.list("list").elements())));
        calls.add(Map.entry("list.toString", r -> r.list("list").elements().toString()));
        return calls;
    }
}
