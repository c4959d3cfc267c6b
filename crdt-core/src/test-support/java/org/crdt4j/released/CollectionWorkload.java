// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.RegisterChange;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.log.CausalLog;
import org.crdt4j.log.Reservations;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeChange;

/** Sets, maps, documents, logs and trees: what 0.1.0 has. */
public final class CollectionWorkload implements Workload {

    /** A record with a large set beside small fields. */
    public record Shop(
            String owner,
            @MergeAs(Kind.COUNTER) long visits,
            @MergeAs(Kind.SET) Set<String> goods) {}

    private static final String TREE = "large tree";
    private static final String RECORD = "large record";

    /* The method came with the mark of a record. Earlier releases report the mark as an empty field. */
    private static final boolean HIDES_MARK = Arrays.stream(Document.class.getMethods())
            .anyMatch(method -> method.getName().equals("updateIfPresent"));

    private final Map<Object, Object> parents = new HashMap<>();
    private final Map<Object, Object> names = new HashMap<>();

    /** The releases report each operation of a tree, today's version combines those that arrive together. Both must build the same tree. */
    @Override
    public Object effectOf(String object, List<Object> changes) {
        if (object.equals(RECORD) && !HIDES_MARK) {
            return withoutMark(changes);
        } else if (!object.equals(TREE)) {
            return changes;
        }
        for (Object each : changes) {
            TreeChange<?, ?> change = (TreeChange<?, ?>) each;
            change.removed().forEach(node -> {
                parents.remove(node.id());
                names.remove(node.id());
            });
            change.added().forEach(node -> {
                parents.put(node.id(), node.parent());
                names.put(node.id(), node.name());
            });
            change.moved().forEach(node -> parents.put(node.id(), node.to()));
            change.renamed().forEach(node -> names.put(node.id(), node.after()));
        }
        return List.of(parents, names);
    }

    private static List<Object> withoutMark(List<Object> changes) {
        List<Object> others = new ArrayList<>();
        for (Object each : changes) {
            @SuppressWarnings("unchecked") // only read
            MapChange<Object, Object> change = (MapChange<Object, Object>) each;
            MapChange<Object, Object> rest = new MapChange<>(
                    withoutMark(change.added()), withoutMark(change.updated()), withoutMark(change.removed()));
            if (rest.equals(change) || !rest.equals(new MapChange<>(Map.of(), Map.of(), Map.of()))) {
                others.add(rest);
            }
        }
        return others;
    }

    private static Map<Object, Object> withoutMark(Map<Object, Object> paths) {
        Map<Object, Object> others = new HashMap<>(paths);
        others.keySet().removeIf(path -> Subjects.text(path).equals("([#copy:@written] MULTI_VALUE)"));
        return others;
    }

    @Override
    public boolean hasCanonicalChanges() {
        return true;
    }

    @Override
    public List<Subject> subjects() {
        return List.of(
                set("large set", objects -> objects.set("large set")).encodedAs(AddWinsSet.type()),
                set("large rw", objects -> objects.removeWinsSet("large rw")).encodedAs(RemoveWinsSet.type()),
                set("large lww", objects -> objects.lastWriterWinsSet("large lww"))
                        .encodedAs(LastWriterWinsSet.type()),
                map("large map").encodedAs(LastWriterWinsMap.type()),
                multiMap("large multi").encodedAs(MultiMap.type()),
                counterMap("large counters").encodedAs(CounterMap.type()),
                nestedMaps("nested maps").encodedAs(ObservedRemoveMap.of(LastWriterWinsMap.type())),
                twiceNestedSets("nested sets").encodedAs(ObservedRemoveMap.of(ObservedRemoveMap.of(AddWinsSet.type()))),
                document("large document").encodedAs(Document.type()),
                shop(RECORD).encodedAs(Document.type()),
                log("large log").encodedAs(CausalLog.type()),
                reservations("large reservations").encodedAs(Reservations.type()),
                operationBasedSet("large op set"),
                tree(TREE));
    }

    private static Subject set(String name, Function<ReplicaObjects, ReplicatedSet<String>> set) {
        return Subject.of(
                        name,
                        objects -> set.apply(objects).addAll(Subject.keys()),
                        (objects, random) -> {
                            switch (random.nextInt(5)) {
                                case 0 -> set.apply(objects).remove(Subject.key(random));
                                case 1 ->
                                    set.apply(objects).removeAll(List.of(Subject.key(random), Subject.key(random)));
                                default -> set.apply(objects).add(Subject.key(random));
                            }
                        },
                        objects -> set.apply(objects).snapshot())
                .mirroredBy(objects -> {
                    Set<String> mirror = new HashSet<>();
                    set.apply(objects).onChange(event -> {
                        mirror.removeAll(event.change().removed());
                        mirror.addAll(event.change().added());
                    });
                    return mirror;
                });
    }

    private static Subject map(String name) {
        return Subject.of(
                        name,
                        objects ->
                                Subject.keys().forEach(key -> objects.map(name).put(key, 0)),
                        (objects, random) -> {
                            if (random.nextInt(3) == 0) {
                                objects.map(name).remove(Subject.key(random));
                            } else {
                                objects.map(name).put(Subject.key(random), random.nextInt(100));
                            }
                        },
                        objects -> objects.map(name).snapshot())
                .mirroredBy(objects -> {
                    Map<Object, Object> mirror = new HashMap<>();
                    objects.map(name).onChange(event -> apply(event.change(), mirror));
                    return mirror;
                });
    }

    private static void apply(MapChange<Object, RegisterChange<Object>> change, Map<Object, Object> mirror) {
        Stream.of(change.removed(), change.added(), change.updated())
                .forEach(keys -> keys.forEach((key, register) ->
                        mirror.compute(key, (same, old) -> register.after().orElse(null))));
    }

    private static Subject multiMap(String name) {
        return Subject.of(
                name,
                objects -> Subject.keys().forEach(key -> {
                    objects.multiMap(name).put("large", key);
                    objects.multiMap(name).put(key, "k0");
                }),
                (objects, random) -> {
                    String key = random.nextBoolean() ? "large" : Subject.key(random);
                    switch (random.nextInt(5)) {
                        case 0 -> objects.multiMap(name).removeAll(Subject.key(random));
                        case 1 -> objects.multiMap(name).remove(key, Subject.key(random));
                        default -> objects.multiMap(name).put(key, Subject.key(random));
                    }
                },
                objects -> objects.multiMap(name).snapshot());
    }

    private static Subject counterMap(String name) {
        return Subject.of(
                name,
                objects ->
                        Subject.keys().forEach(key -> objects.counterMap(name).increment(key)),
                (objects, random) -> {
                    switch (random.nextInt(4)) {
                        case 0 -> objects.counterMap(name).remove(Subject.key(random));
                        case 1 -> objects.counterMap(name).decrement(Subject.key(random));
                        default -> objects.counterMap(name).increment(Subject.key(random), 1 + random.nextInt(9));
                    }
                },
                objects -> objects.counterMap(name).snapshot());
    }

    private static Subject nestedMaps(String name) {
        var type = LastWriterWinsMap.<Object, Object>type();
        return Subject.of(
                        name,
                        objects -> objects.mapOf(name, type)
                                .update("large", map -> Subject.keys().forEach(key -> map.put(key, 0))),
                        (objects, random) -> {
                            var maps = objects.mapOf(name, type);
                            String key = random.nextBoolean() ? "large" : Subject.key(random);
                            switch (random.nextInt(6)) {
                                case 0 -> maps.remove(Subject.key(random));
                                case 1 -> maps.update(key, map -> map.remove(Subject.key(random)));
                                default -> maps.update(key, map -> map.put(Subject.key(random), random.nextInt(100)));
                            }
                        },
                        objects -> objects.mapOf(name, type).snapshot())
                .mirroredBy(objects -> {
                    Map<Object, Map<Object, Object>> mirror = new HashMap<>();
                    objects.mapOf(name, type).onChange(event -> {
                        Stream.of(event.change().added(), event.change().updated())
                                .forEach(keys -> keys.forEach((key, inner) -> {
                                    Map<Object, Object> map = mirror.computeIfAbsent(key, same -> new HashMap<>());
                                    inner.ifPresent(change -> apply(change, map));
                                }));
                        mirror.keySet().removeAll(event.change().removed().keySet());
                    });
                    return mirror;
                });
    }

    private static Subject twiceNestedSets(String name) {
        var type = ObservedRemoveMap.of(AddWinsSet.<String>type());
        return Subject.of(
                name,
                objects -> objects.mapOf(name, type).update("large", sets -> {
                    sets.update("large", set -> set.addAll(Subject.keys()));
                    Subject.keys().forEach(key -> sets.update(key, set -> set.add("k0")));
                }),
                (objects, random) -> {
                    if (random.nextInt(8) == 0) {
                        objects.mapOf(name, type).remove("small");
                        return;
                    }
                    String inner = random.nextBoolean() ? "large" : Subject.key(random);
                    objects.mapOf(name, type).update(random.nextInt(4) == 0 ? "small" : "large", sets -> {
                        switch (random.nextInt(5)) {
                            case 0 -> sets.remove(Subject.key(random));
                            case 1 -> sets.update(inner, set -> set.remove(Subject.key(random)));
                            default -> sets.update(inner, set -> set.add(Subject.key(random)));
                        }
                    });
                },
                objects -> objects.mapOf(name, type).snapshot());
    }

    private static Subject document(String name) {
        return Subject.of(
                name,
                objects -> objects.document(name)
                        .update(document -> Subject.keys().forEach(key -> {
                            document.at("fields", key).assign(0);
                            document.at("deep", "down", "set").add(key);
                        })),
                (objects, random) -> objects.document(name).update(document -> {
                    switch (random.nextInt(7)) {
                        case 0 -> document.at("fields", Subject.key(random)).remove();
                        case 1 -> document.at("fields", Subject.key(random)).assign(random.nextInt(100));
                        case 2 -> document.at("fields", Subject.key(random)).increment(3);
                        case 3 ->
                            document.at("fields", Subject.key(random), "flag").enable();
                        case 4 -> document.at("deep", "values").assignMultiValue(random.nextInt(100));
                        case 5 -> document.at("deep", "down", "set").remove(Subject.key(random));
                        default -> document.at("deep", "down", "set").add(Subject.key(random));
                    }
                }),
                objects -> objects.document(name).snapshot());
    }

    private static Subject shop(String name) {
        return Subject.of(
                name,
                objects -> objects.document(name).write(new Shop("ann", 1, Set.copyOf(Subject.keys()))),
                (objects, random) -> AnyRelease.updateOrCreate(objects.document(name), Shop.class, shop -> {
                    Set<String> goods = new TreeSet<>(shop.goods());
                    goods.remove(Subject.key(random));
                    goods.add(Subject.key(random));
                    return switch (random.nextInt(3)) {
                        case 0 -> new Shop(Subject.key(random), shop.visits(), shop.goods());
                        case 1 -> new Shop(shop.owner(), shop.visits() + 1, shop.goods());
                        default -> new Shop(shop.owner(), shop.visits(), goods);
                    };
                }),
                objects -> objects.document(name).read(Shop.class));
    }

    private static Subject log(String name) {
        return Subject.of(
                name,
                objects -> Subject.keys().forEach(key -> objects.causalLog(name).append(key)),
                (objects, random) -> objects.causalLog(name).append(Subject.key(random)),
                objects -> objects.causalLog(name).snapshot());
    }

    private static Subject reservations(String name) {
        return Subject.of(
                name,
                objects -> {
                    objects.reservations(name).restock(Subject.SIZE);
                    Subject.keys().forEach(key -> objects.reservations(name).reserve(1));
                },
                (objects, random) -> {
                    if (random.nextBoolean()) {
                        objects.reservations(name).restock(1 + random.nextInt(3));
                    } else {
                        objects.reservations(name).reserve(1 + random.nextInt(3));
                    }
                },
                objects -> objects.reservations(name).snapshot());
    }

    private static Subject operationBasedSet(String name) {
        var type = OpAddWinsSet.<String>type();
        return Subject.of(
                name,
                objects -> Subject.keys()
                        .forEach(key -> objects.operations(name, type).update(set -> set.add(key))),
                (objects, random) -> objects.operations(name, type)
                        .update(set ->
                                random.nextBoolean() ? set.add(Subject.key(random)) : set.remove(Subject.key(random))),
                objects -> objects.operations(name, type).value());
    }

    private static Subject tree(String name) {
        var type = MovableTree.<Long, String>type();
        return Subject.of(
                name,
                objects -> {
                    objects.operations(name, type).update(tree -> tree.addTop(0L, "top"));
                    IntStream.range(1, Subject.SIZE)
                            .forEach(node -> objects.operations(name, type)
                                    .update(tree -> tree.add((long) node, node / 4L, "n" + node)));
                },
                (objects, random) -> objects.operations(name, type).update(tree -> {
                    long node = 1L + random.nextInt(random.nextBoolean() ? 8 : Subject.SIZE - 1);
                    long other = 1L + random.nextInt(8);
                    if (!tree.contains(node)
                            || !tree.contains(other)
                            || tree.path(other).contains(node)) {
                        return tree.add(random.nextLong(), 0L, "new");
                    }
                    return switch (random.nextInt(4)) {
                        case 0 -> tree.rename(node, Subject.key(random));
                        case 1 -> tree.children(node).isEmpty() ? tree.remove(node) : tree.moveToTop(node);
                        default -> tree.move(node, other);
                    };
                }),
                objects -> objects.operations(name, type).value());
    }
}
