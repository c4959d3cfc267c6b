// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.OpType;
import org.crdt4j.replica.BuiltinTypes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The law of costs for every built-in type. {@code -Dcosts=text,record} checks only the types with these names. */
class BuiltinCostsTest {

    private static final Map<String, List<CostLaws<?>>> LAWS = BuiltinCosts.all();

    static Stream<String> chosen() {
        String names = System.getProperty("costs");
        return names == null ? LAWS.keySet().stream() : Stream.of(names.split(","));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chosen")
    void operationCostsWhatItChanges(String type) {
        assertAll(LAWS.get(type).stream().map(laws -> laws::check));
    }

    @Test
    void everyBuiltinTypeIsDescribed() {
        List<String> missing = Stream.concat(
                        BuiltinTypes.all().stream().map(CrdtType::name),
                        BuiltinTypes.operationBased().stream().map(OpType::name))
                .filter(name -> !LAWS.containsKey(name))
                .toList();
        assertEquals(List.of(), missing, "BuiltinCosts has to say how these types grow and change");
    }
}
