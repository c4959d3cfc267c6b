// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.checks.schedules.scenarios.Kinds.Order;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.TableIndex;

/** Records, tables and their indexes as kinds. The scenarios draw them in plans of their own, which take none from the other kinds. */
final class TableKinds {

    private static final Order EMPTY = new Order("", 0, List.of(), Set.of(), Map.of());

    private record Indexed(
            ReplicatedTable<Integer, Order> table,
            TableIndex<Integer, Boolean, Order> latestFirst,
            TableIndex<Integer, String, Order> byTag) {

        static Indexed of(ReplicaObjects objects, String name) {
            ReplicatedTable<Integer, Order> table = tableOf(objects, name);
            return new Indexed(
                    table,
                    table.index(
                            _ -> true, Comparator.comparingInt(Order::version).reversed()),
                    table.indexEach(Order::tags));
        }
    }

    static final List<Kind<?>> ALL = List.of(
            Kind.<ReplicatedRecord<Order>>of(
                    "record",
                    (o, name) -> o.record(name, Order.class),
                    TableKinds::write,
                    h -> h.delete(),
                    h -> h.find()),
            Kind.<ReplicatedTable<Integer, Order>>of(
                    "table",
                    TableKinds::tableOf,
                    TableKinds::write,
                    h -> h.at(0).delete(),
                    h -> h.snapshot(),
                    h -> h.ids(),
                    h -> h.size(),
                    h -> h.at(0).find(),
                    h -> h.at(1).find(),
                    h -> h.remains()),
            Kind.<Indexed>of(
                    "table with indexes",
                    Indexed::of,
                    (h, n) -> write(h.table, n),
                    h -> h.table.at(0).delete(),
                    h -> List.copyOf(h.latestFirst.get(true)),
                    h -> List.copyOf(h.latestFirst.get(true).ids()),
                    h -> Map.copyOf(h.byTag.snapshot()),
                    h -> List.copyOf(h.byTag.get("t" + 1000 % 30)),
                    h -> h.table.snapshot()));

    private TableKinds() {}

    /** Returns the name of the object that a kind changes for the number 1000. */
    static String objectOf(Kind<?> kind, String name) {
        return kind.name().startsWith("table") ? name + "/0" : name;
    }

    private static ReplicatedTable<Integer, Order> tableOf(ReplicaObjects objects, String name) {
        return objects.table(name, Integer.class, Order.class);
    }

    /* The changes during a run begin at 1000, and meet at the first records. */
    private static void write(ReplicatedTable<Integer, Order> table, int n) {
        if (n % 4 == 3) {
            table.at(n - 2).delete();
        } else {
            write(table.at(n < 1000 ? n : n % 4), n);
        }
    }

    /* Exactly one call changes the record. It may expire between the two. */
    private static void write(ReplicatedRecord<Order> record, int n) {
        boolean isWritten = false;
        while (!isWritten) {
            isWritten = record.create(Kinds.next(EMPTY, n)) || record.update(old -> Kinds.next(old, n));
        }
    }
}
