// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.ListHandle;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedCounterMap;
import org.crdt4j.replica.ReplicatedExpiringMap;
import org.crdt4j.replica.ReplicatedExtremeRegister;
import org.crdt4j.replica.ReplicatedGrowOnlySet;
import org.crdt4j.replica.ReplicatedLog;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedMultiMap;
import org.crdt4j.replica.ReplicatedMultiValueRegister;
import org.crdt4j.replica.ReplicatedRegister;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.tree.MovableTree;

/** The types of objects from which the scenarios draw. */
final class Kinds {

    record Line(String id, int count) {}

    record Order(
            String title,
            int version,
            @MergeAs(org.crdt4j.document.Kind.LIST) List<String> notes,
            Set<String> tags,

            @MergeByKey(valuesAs = org.crdt4j.document.Kind.DOCUMENT)
            Map<String, Line> lines) {}

    private Kinds() {}

    static Kind<ReplicatedSet<Integer>> set(
            String name, BiFunction<ReplicaObjects, String, ReplicatedSet<Integer>> handle, boolean deletes) {
        return Kind.of(
                name,
                handle,
                (h, n) -> {
                    if (n % 4 == 3) {
                        h.remove(n - 2);
                    } else {
                        h.addAll(List.of(n, -n - 1));
                    }
                },
                deletes ? h -> h.delete() : null,
                h -> h.size(),
                h -> h.contains(1000),
                h -> h.contains(1001),
                h -> new TreeSet<>(h.snapshot()),
                h -> new TreeSet<>(h.value()),
                h -> h.stream().sorted().toList(),
                h -> new TreeSet<>(h.elements()));
    }

    static <H extends ListHandle<?, Integer>> Kind<H> list(String name, BiFunction<ReplicaObjects, String, H> handle) {
        return Kind.of(
                name,
                handle,
                (h, n) -> {
                    if (n % 5 == 4 && h.size() > 0) {
                        h.remove(0);
                    } else if (n >= 1000) {
                        h.add(0, n);
                    } else {
                        h.add(h.size() / 2, n);
                    }
                },
                h -> h.delete(),
                h -> h.size(),
                h -> List.copyOf(h.value()),
                h -> h.stream().toList(),
                h -> new ArrayList<>(h.elements()),
                h -> h.elements().indexOf(1000),
                h -> ifInRange(() -> h.cursor(1)),
                h -> ifInRange(() -> h.get(1)));
    }

    static Object ifInRange(Supplier<Object> read) {
        try {
            return read.get();
        } catch (IndexOutOfBoundsException shorter) {
            return "out of range";
        }
    }

    static Order next(Order old, int n) {
        List<String> notes = new ArrayList<>(old.notes() == null ? List.of() : old.notes());
        Set<String> tags = new HashSet<>(old.tags() == null ? Set.of() : old.tags());
        Map<String, Line> lines = new HashMap<>(old.lines() == null ? Map.of() : old.lines());
        notes.add("n" + n);
        tags.add("t" + n % 30);
        lines.put("l" + n % 30, new Line("l" + n, n));
        return new Order("title " + n, n, notes, tags, lines);
    }

    static final Duration DAY = Duration.ofDays(1);

    static final List<Kind<?>> ALL = List.of(
            Kind.of(
                    "counter",
                    ReplicaObjects::counter,
                    (h, n) -> h.increment(n + 1),
                    h -> h.delete(),
                    h -> h.value(),
                    h -> h.bigValue()),
            Kind.of(
                    "pnCounter",
                    ReplicaObjects::pnCounter,
                    (h, n) -> h.increment(n + 1),
                    null,
                    h -> h.value(),
                    h -> h.bigValue()),
            Kind.of(
                    "growOnlyCounter",
                    ReplicaObjects::growOnlyCounter,
                    (h, n) -> h.increment(n + 1),
                    null,
                    h -> h.value()),
            Kind.of(
                    "boundedCounter",
                    ReplicaObjects::boundedCounter,
                    (h, n) -> h.increment(n + 1),
                    null,
                    h -> h.value(),
                    h -> h.rights(),
                    h -> h.ownRights(),
                    h -> h.richest()),
            set("set", ReplicaObjects::set, true),
            set("removeWinsSet", ReplicaObjects::removeWinsSet, true),
            set("lastWriterWinsSet", ReplicaObjects::lastWriterWinsSet, true),
            set("twoPhaseSet", ReplicaObjects::twoPhaseSet, false),
            Kind.<ReplicatedGrowOnlySet<Integer>>of(
                    "growOnlySet",
                    ReplicaObjects::growOnlySet,
                    (h, n) -> h.add(n),
                    null,
                    h -> h.size(),
                    h -> h.contains(1000),
                    h -> new TreeSet<>(h.snapshot())),
            Kind.of(
                    "flag",
                    ReplicaObjects::flag,
                    (h, n) -> {
                        if (n % 2 == 0) {
                            h.enable();
                        } else {
                            h.disable();
                        }
                    },
                    h -> h.delete(),
                    h -> h.isEnabled()),
            Kind.<ReplicatedRegister<Integer>>of(
                    "register", ReplicaObjects::register, (h, n) -> h.assign(n), h -> h.delete(), h -> h.value()),
            Kind.<ReplicatedMultiValueRegister<Integer>>of(
                    "multiValueRegister",
                    ReplicaObjects::multiValueRegister,
                    (h, n) -> h.assign(n),
                    h -> h.delete(),
                    h -> h.values()),
            Kind.<ReplicatedExtremeRegister<Integer>>of(
                    "maxRegister", ReplicaObjects::maxRegister, (h, n) -> h.assign(n), null, h -> h.value()),
            Kind.<ReplicatedMap<Integer, Integer>>of(
                    "map",
                    ReplicaObjects::map,
                    (h, n) -> {
                        if (n % 4 == 3) {
                            h.remove(n - 2);
                        } else {
                            h.putAll(Map.of(n, n, -1, n));
                        }
                    },
                    h -> h.delete(),
                    h -> h.get(-1),
                    h -> h.get(1001),
                    h -> h.size(),
                    h -> new TreeMap<>(h.snapshot()),
                    h -> h.getOrDefault(1000, 0),
                    h -> new TreeMap<>(h.view()),
                    h -> h.containsKey(1000)),
            Kind.<ReplicatedExpiringMap<Integer, Integer>>of(
                    "expiringMap",
                    ReplicaObjects::expiringMap,
                    (h, n) -> h.put(n, n, DAY),
                    h -> h.delete(),
                    h -> h.get(1000),
                    h -> h.size(),
                    h -> new TreeMap<>(h.snapshot())),
            Kind.<ReplicatedMultiMap<Integer, Integer>>of(
                    "multiMap",
                    ReplicaObjects::multiMap,
                    (h, n) -> h.put(n % 70, n),
                    h -> h.delete(),
                    h -> h.size(),
                    h -> h.keys().size(),
                    h -> h.get(1000 % 70).size(),
                    h -> h.contains(1000 % 70, 1000),
                    h -> h.snapshot().values().stream()
                            .flatMap(Set::stream)
                            .sorted()
                            .toList(),
                    h -> new TreeSet<>(h.get(1001 % 70))),
            Kind.<ReplicatedCounterMap<Integer>>of(
                    "counterMap",
                    ReplicaObjects::counterMap,
                    (h, n) -> h.increment(n % 70, n + 1),
                    h -> h.delete(),
                    h -> h.get(1000 % 70),
                    h -> h.size(),
                    h -> new TreeMap<>(h.snapshot())),
            Kind.of(
                    "mapOf",
                    (o, name) -> o.mapOf(name, AddWinsSet.<Integer>type()),
                    (h, n) -> h.update(n % 70, set -> set.add(n)),
                    h -> h.delete(),
                    h -> h.size(),
                    h -> h.containsKey(1000 % 70),
                    h -> new HashMap<>(h.snapshot()),
                    h -> new HashMap<>(h.view()),
                    h -> h.read(1000 % 70, set -> set.size()),
                    h -> new HashSet<>(h.keys())),
            Kind.of(
                    "document",
                    ReplicaObjects::document,
                    (h, n) -> h.updateOrCreate(Order.class, old -> next(old, n)),
                    h -> h.delete(),
                    h -> h.read(Order.class),
                    h -> h.find(Order.class),
                    h -> h.exists(),
                    h -> h.toMap(),
                    h -> h.snapshot().size()),
            Kind.of(
                    "text",
                    ReplicaObjects::text,
                    (handle, n) -> handle.update(h -> {
                        if (n % 5 == 4 && h.length() > 1) {
                            h.delete(0, 1);
                        } else {
                            h.insert(h.length() / 3, n + "abcdefghijklmnopqrstuvwxyz");
                        }
                    }),
                    h -> h.delete(),
                    h -> h.toString(),
                    h -> h.length(),
                    h -> h.indexOf(h.cursor(0)),
                    h -> ifInRange(() -> h.cursor(3)),
                    h -> ifInRange(() -> h.cursor(30)),
                    h -> ifInRange(() -> h.subSequence(2, 9))),
            Kind.of(
                    "richText",
                    ReplicaObjects::richText,
                    (handle, n) -> handle.update(h -> {
                        if (n % 2 == 1 && h.length() > 4) {
                            h.mark(h.length() / 2, h.length() / 2 + 2, "bold", n);
                        } else {
                            h.insert(h.length() / 3, n + "abcdef");
                        }
                    }),
                    h -> h.delete(),
                    h -> h.toString(),
                    h -> h.length(),
                    h -> h.passages(),
                    h -> ifInRange(() -> h.marksAt(3)),
                    h -> ifInRange(() -> h.cursor(5))),
            list("list", ReplicaObjects::<Integer>list),
            list("movableList", ReplicaObjects::<Integer>movableList),
            Kind.<ReplicatedLog<Integer>>of(
                    "causalLog",
                    ReplicaObjects::causalLog,
                    (h, n) -> h.append(n),
                    h -> h.delete(),
                    h -> h.size(),
                    h -> List.copyOf(h.value()),
                    h -> h.stream().toList(),
                    h -> h.entries().size()),
            Kind.of(
                    "reservations",
                    ReplicaObjects::reservations,
                    (h, n) -> {
                        if (n % 2 == 0) {
                            h.restock(n + 2);
                        } else {
                            h.reserve(1);
                        }
                    },
                    h -> h.delete(),
                    h -> h.available(),
                    h -> h.tentative(Instant.EPOCH).size(),
                    h -> h.snapshot().toString()),
            Kind.of("distinctCount", ReplicaObjects::distinctCount, (h, n) -> h.add("v" + n), null, h -> h.estimate()),
            Kind.of(
                    "bloomFilter",
                    (o, name) -> o.bloomFilter(name, 1000, 0.01),
                    (h, n) -> h.add("v" + n),
                    null,
                    h -> h.mightContain("v1000"),
                    h -> h.estimate()),
            Kind.of(
                    "opSet",
                    (o, name) -> o.operations(name, OpAddWinsSet.<Integer>type()),
                    (h, n) -> h.update(set -> set.add(n)),
                    h -> h.delete(),
                    h -> new HashSet<>((Set<?>) h.value()),
                    h -> h.read(set -> set.size()),
                    h -> h.generation()),
            Kind.of(
                    "opText",
                    (o, name) -> o.operations(name, OpText.type()),
                    (h, n) -> h.update(text -> text.insert(text.length() / 3, n + "abc")),
                    h -> h.delete(),
                    h -> h.value()),
            Kind.of(
                    "tree",
                    (o, name) -> o.operations(name, MovableTree.<Integer, String>type()),
                    (h, n) -> h.update(tree -> tree.addTop(n, "v")),
                    h -> h.delete(),
                    h -> h.value().toString(),
                    h -> h.read(tree -> tree.size())));

    /** Views of events. They have no place in a transaction. */
    static final List<Kind<?>> EVENTS = List.of(
            Kind.of(
                    "stock",
                    (o, name) -> Stock.of(o, name, Lateness.of(DAY), DAY),
                    (h, n) -> {
                        if (n % 2 == 0) {
                            h.deliver("x", "d" + n, 3, Replicas.NOW);
                        } else {
                            h.order("x", "o" + n, 1, Replicas.NOW);
                        }
                    },
                    null,
                    h -> h.available("x"),
                    h -> h.get("x", "o1001"),
                    h -> h.articles("", 5)),
            Kind.of(
                    "feed",
                    (o, name) -> Feed.<Integer>of(o, name, Lateness.of(DAY), DAY),
                    (h, n) -> h.post("p" + n, n, Replicas.NOW.plusMillis(n)),
                    null,
                    h -> h.newest(3),
                    h -> h.get("p1000")),
            Kind.of(
                    "latest",
                    (o, name) -> LatestValues.<Integer>of(o, name, Lateness.of(DAY), DAY),
                    (h, n) -> h.put("k" + n % 70, n, Replicas.NOW.plusMillis(n)),
                    null,
                    h -> new TreeMap<>(h.snapshot()),
                    h -> h.get("k" + 1000 % 70)),
            Kind.of(
                    "cases",
                    (o, name) -> Cases.<Integer>of(o, name, Lateness.of(DAY), DAY),
                    (h, n) -> {
                        if (n % 2 == 0) {
                            h.open("c" + n, n, List.of("bank"), Replicas.NOW);
                        } else {
                            h.confirm("c" + (n - 1), "bank", Replicas.NOW);
                        }
                    },
                    null,
                    h -> h.get("c1000"),
                    h -> h.overdue(Duration.ZERO).size()));
}
