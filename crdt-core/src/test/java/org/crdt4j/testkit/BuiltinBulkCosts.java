// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.document.Document;
import org.crdt4j.document.MergeById;
import org.crdt4j.log.CausalLog;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedConfirmationSet;
import org.crdt4j.replica.ReplicatedCounterMap;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.ConfirmationSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.set.TwoPhaseSet;
import org.crdt4j.testkit.BulkCosts.Slot;
import org.crdt4j.tree.MovableTree;

/** How all elements change at once, for each built-in type that holds keys or elements of the application. */
final class BuiltinBulkCosts {

    private static final String NAME = "object";

    private final Map<String, BulkCosts<?>> laws = new LinkedHashMap<>();

    private BuiltinBulkCosts() {}

    /** {@return the laws by the name of their type} */
    static Map<String, BulkCosts<?>> all() {
        BuiltinBulkCosts costs = new BuiltinBulkCosts();
        costs.sets();
        costs.maps();
        costs.lists();
        costs.documents();
        costs.operations();
        return costs.laws;
    }

    private <H> BulkCosts<H> type(String name, BiFunction<ReplicaObjects, String, H> handle) {
        BulkCosts<H> added = new BulkCosts<>(objects -> handle.apply(objects, NAME));
        laws.put(name, added);
        return added;
    }

    private void sets() {
        set(AddWinsSet.type().name(), ReplicaObjects::set);
        set(RemoveWinsSet.type().name(), ReplicaObjects::removeWinsSet);
        set(LastWriterWinsSet.type().name(), ReplicaObjects::lastWriterWinsSet);
        set(TwoPhaseSet.type().name(), ReplicaObjects::twoPhaseSet);
        type(GrowOnlySet.type().name(), ReplicaObjects::<Slot>growOnlySet)
                .all("addAll", (set, slots) -> set.addAll(slots));
        type(ConfirmationSet.type().name(), ReplicaObjects::<Slot>confirmationSet)
                .all("seal", (set, slots) -> set.seal(new HashSet<>(slots)))
                .each("confirm", ReplicatedConfirmationSet::confirm);
    }

    private void set(String name, BiFunction<ReplicaObjects, String, ReplicatedSet<Slot>> handle) {
        type(name, handle).all("addAll", ReplicatedSet::addAll).all("removeAll", ReplicatedSet::removeAll);
    }

    private void maps() {
        type(LastWriterWinsMap.type().name(), ReplicaObjects::<Slot, Integer>map)
                .all("putAll", (map, slots) -> map.putAll(mapOf(slots, 1)))
                .all("overwrite", (map, slots) -> map.putAll(mapOf(slots, 2)))
                .all("clear", (map, slots) -> map.clear());
        type(ExpiringMap.type().name(), ReplicaObjects::<Slot, Integer>expiringMap)
                .each("put", (map, slot) -> map.put(slot, 1, Duration.ofDays(1)))
                .all("clear", (map, slots) -> map.clear());
        type(CounterMap.type().name(), ReplicaObjects::<Slot>counterMap)
                .each("increment", ReplicatedCounterMap::increment)
                .each("remove", ReplicatedCounterMap::remove);
        // Each slot is a key, and a value of one large key.
        type(MultiMap.type().name(), ReplicaObjects::<Object, Slot>multiMap)
                .each("put", (map, slot) -> List.of(slot, "all").forEach(key -> map.put(key, slot)))
                .all("clear", (map, slots) -> map.clear());
        var sets = AddWinsSet.<Integer>type();
        type(ObservedRemoveMap.of(sets).name(), (objects, name) -> objects.mapOf(name, sets))
                .each("update", (map, slot) -> map.update(slot, set -> set.add(1)))
                .each("remove", (map, slot) -> map.remove(slot));
    }

    private void lists() {
        type(Sequence.type().name(), ReplicaObjects::<Slot>list)
                .all("addAll", (list, slots) -> list.addAll(slots))
                .all("clear", (list, slots) -> list.clear());
        type(MovableList.type().name(), ReplicaObjects::<Slot>movableList)
                .all("addAll", (list, slots) -> list.addAll(slots))
                .all("clear", (list, slots) -> list.clear());
        type(CausalLog.type().name(), ReplicaObjects::<Slot>causalLog)
                .each("append", (log, slot) -> log.append(slot))
                .all("clear", (log, slots) -> log.clear());
    }

    record Booked(Set<Slot> slots) {}

    record Task(String id, String title, boolean done) {}

    record Plan(@MergeById("id") List<Task> tasks) {}

    private void documents() {
        type(Document.type().name(), ReplicaObjects::document)
                .all("write a set", (document, slots) -> document.write(new Booked(new HashSet<>(slots))))
                .all("empty the set", (document, slots) -> document.write(new Booked(Set.of())));
        type(BuiltinCosts.RECORD, ReplicaObjects::document)
                .all("write items", (document, slots) -> document.write(plan(slots)))
                .all("remove the items", (document, slots) -> document.write(plan(List.of())));
    }

    private static Plan plan(List<Slot> slots) {
        return new Plan(slots.stream()
                .map(slot -> new Task(slot.room() + "/" + slot.day(), "task", false))
                .toList());
    }

    private <T extends OpCrdt<O, S, C>, O, S extends Delta<S>, C> BulkCosts<ReplicatedOperations<T, O, C>> operations(
            OpType<T, O, S> type) {
        return type(type.name(), (objects, name) -> objects.operations(name, type));
    }

    private void operations() {
        operations(OpGrowOnlySet.<Slot>type()).each("add", (it, slot) -> it.update(set -> set.add(slot)));
        operations(OpTwoPhaseSet.<Slot>type())
                .each("add", (it, slot) -> it.update(set -> set.add(slot)))
                .each("remove", (it, slot) -> it.update(set -> set.remove(slot)));
        operations(OpAddWinsSet.<Slot>type())
                .each("add", (it, slot) -> it.update(set -> set.add(slot)))
                .each("remove", (it, slot) -> it.update(set -> set.remove(slot)));
        operations(OpRemoveWinsSet.<Slot>type())
                .each("add", (it, slot) -> it.update(set -> set.add(slot)))
                .each("remove", (it, slot) -> it.update(set -> set.remove(slot)));
        operations(OpLastWriterWinsMap.<Slot, Integer>type())
                .each("put", (it, slot) -> it.update(map -> map.put(slot, 1)))
                .all("clear", (it, slots) -> it.update(OpLastWriterWinsMap::clear));
        operations(OpCounterMap.<Slot>type())
                .all("incrementAll", (it, slots) -> it.update(map -> map.incrementAll(mapOf(slots, 1L))));
        operations(MovableTree.<Slot, String>type())
                .each("add", (it, slot) -> it.update(tree -> tree.addTop(slot)))
                .each("remove", (it, slot) -> it.update(tree -> tree.remove(slot)));
    }

    private static <V> Map<Slot, V> mapOf(List<Slot> slots, V value) {
        Map<Slot, V> entries = new LinkedHashMap<>();
        slots.forEach(slot -> entries.put(slot, value));
        return entries;
    }
}
