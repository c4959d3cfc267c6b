// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.ReplicatedTree;
import org.crdt4j.tree.ReadableTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The random calls reach each handle of today's API, so that none is left out of the comparison once it is released. */
final class SubjectsTest {

    private final CallsProgram program = new CallsProgram();

    @Test
    void eachMethodOfReplicaObjects_hasASubject() {
        Set<String> api = methodsOf(ReplicaObjects.class);
        api.add("org.crdt4j.op.OpPnCounter#type()");
        program.use(api);

        Set<String> without = Stream.of(ReplicaObjects.class.getMethods())
                .filter(method -> !program.lookups().contains(method))
                .map(Method::toString)
                .collect(Collectors.toCollection(TreeSet::new));

        assertEquals(Set.of(), without, "Give these methods their arguments in Lookups.");
    }

    /* A call that the library refuses, or that finds no record, would compare little. */
    @ParameterizedTest
    @CsvSource({
        "handle one record, create update save delete",
        "handle table, create update save delete",
        "handle tree, add addExisting move remove restore create update save delete"
    })
    void historiesOfRecords_changeThemWithEachMethod(String subject, String methods) {
        program.use(methodsOf(
                ReplicaObjects.class,
                ReplicatedRecord.class,
                ReplicatedTable.class,
                ReplicatedTree.class,
                ReadableTree.class));
        Set<String> withoutEffect = new TreeSet<>(List.of(methods.split(" ")));

        for (int seed = 0; seed < 60 && !withoutEffect.isEmpty(); seed++) {
            List<Map<String, String>> steps = program.run(subject, seed);
            IntStream.range(1, steps.size())
                    .filter(step -> !steps.get(step)
                            .get(AnyCalls.VALUES)
                            .equals(steps.get(step - 1).get(AnyCalls.VALUES)))
                    .mapToObj(step -> steps.get(step).get(AnyCalls.CALL))
                    .filter(call -> !call.contains("together"))
                    .forEach(call -> withoutEffect.removeIf(name -> call.contains("; " + name + "[")));
        }

        assertTrue(withoutEffect.isEmpty(), () -> "These methods have never changed a value: " + withoutEffect);
    }

    private static Set<String> methodsOf(Class<?>... types) {
        return Stream.of(types)
                .flatMap(type -> Stream.of(type.getDeclaredMethods())
                        .map(method -> type.getName() + "#" + Methods.signatureOf(method)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
