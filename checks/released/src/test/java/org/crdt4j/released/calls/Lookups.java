// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import static org.crdt4j.released.calls.CallsProgram.NAME;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.crdt4j.register.Stages;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.ReplicatedTree;
import org.crdt4j.set.AddWinsSet;

/** Calls the methods of {@link ReplicaObjects}, which return the handles that the random calls begin with. */
final class Lookups {

    static final Stages STAGES = Stages.builder().path("a", "b", "c").build();

    /** Gets a handle from a replica or a transaction. Each call within one history gets that of the same object. */
    interface Lookup {
        Object in(ReplicaObjects objects, Dice dice);
    }

    private Lookups() {}

    /** Returns the lookup that calls a method, unless the method has parameters for which there are no arguments here. */
    static Optional<Lookup> of(Method method) {
        return Optional.ofNullable(
                switch (method.getName() + "/" + method.getParameterCount()) {
                    case "stageRegister/3" -> with(method, "letters", STAGES);
                    case "bloomFilter/3" -> with(method, 10, 0.1);
                    case "distinctCount/2" -> with(method, 6);
                    case "mapOf/2", "object/2" -> with(method, AddWinsSet.type());
                    case "record/2" -> (objects, dice) -> Methods.invoke(method, objects, NAME, recordOf(dice));
                    case "table/3" ->
                        (objects, dice) -> Methods.invoke(method, objects, NAME, String.class, recordOf(dice));
                    case "tree/2" -> (objects, dice) -> tree(method, objects, dice);
                    default -> List.of(method.getParameterTypes()).equals(List.of(String.class)) ? with(method) : null;
                });
    }

    /** Returns the lookup that calls a method with the name of the object and further arguments. */
    static Lookup with(Method method, Object... further) {
        Object[] arguments = Stream.concat(Stream.of(NAME), Stream.of(further)).toArray();
        return (objects, _) -> Methods.invoke(method, objects, arguments);
    }

    private static Class<? extends Record> recordOf(Dice dice) {
        return dice.emptyRecord().getClass().asSubclass(Record.class);
    }

    @SuppressWarnings("unchecked") // a tree has the IDs of its table
    private static TreeOfRecords tree(Method method, ReplicaObjects objects, Dice dice) {
        ReplicatedTable<String, ?> table = objects.table(NAME + "-node", String.class, recordOf(dice));
        return new TreeOfRecords((ReplicatedTree<String, ?>) Methods.invoke(method, objects, NAME, table), table);
    }
}
