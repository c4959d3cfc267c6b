// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.crdt4j.CoreClasses;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.LatticeVariable;
import org.crdt4j.crdt.OpType;
import org.crdt4j.document.FieldObject;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpText;
import org.crdt4j.op.OperationObject;
import org.crdt4j.register.StageRegister;
import org.crdt4j.register.Stages;
import org.crdt4j.replica.Replica;
import org.crdt4j.sequence.Text;
import org.crdt4j.sketch.BloomFilter;
import org.crdt4j.sketch.DistinctCount;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what the compiler cannot: that no row is missing, and that a row names the class of its type. */
final class TypeRowsTest {
    @Test
    void objectOfEachType_findsTheRowOfThatType() {
        try (Replica replica = Replica.builder("eu").open()) {
            for (CrdtType<?, ?, ?> type : TypeRows.stateBased()) {
                assertEquals(
                        type,
                        replica.object(type.name(), type)
                                .read(live -> TypeRows.of(live).type()));
            }
        }
    }

    @Test
    void eachType_isFoundByItsName() {
        for (CrdtType<?, ?, ?> type : TypeRows.stateBased()) {
            assertSame(type, BuiltinTypes.find(type.name()).orElseThrow());
        }
        for (OpType<?, ?, ?> type : TypeRows.operationBased()) {
            String name = OperationObject.nameOf(type);
            assertEquals(name, BuiltinTypes.find(name).orElseThrow().name());
        }
    }

    @Test
    void namesThatOnlyBeginLikeAType_findNone() {
        for (String name : List.of(
                "text(",
                "text(a)",
                "operations",
                "operations()",
                "operations(text)",
                "bloom-filter",
                "distinct-count",
                "stage-register",
                "observed-remove-map",
                "TEXT")) {
            assertEquals(Optional.empty(), BuiltinTypes.find(name), name);
        }
    }

    @Test
    void objectsWithParametersOrAnotherName_findTheirRows() {
        Stages stages = Stages.builder().path("new", "done").build();
        try (Replica replica = Replica.builder("eu").open()) {
            for (CrdtType<?, ?, ?> type : List.of(
                    StageRegister.named("orders", stages),
                    BloomFilter.type(1_000, 0.01),
                    DistinctCount.type(8),
                    ObservedRemoveMap.of(Text.type()),
                    OperationObject.of(OpText.type()))) {
                replica.object(type.name(), type).read(live -> {
                    assertEquals(live.getClass(), TypeRows.of(live).objects());
                    return true;
                });
            }
        }
    }

    @Test
    @Tag("slow")
    void eachPublicClassOfObjects_hasARow() throws IOException, ClassNotFoundException {
        Set<Class<?>> classes = CoreClasses.publicTypes().stream()
                .filter(type -> Crdt.class.isAssignableFrom(type)
                        && !type.getPackageName().contains(".replica"))
                .filter(type -> Modifier.isFinal(type.getModifiers()))
                .collect(Collectors.toSet());
        TypeRows.ROWS.all().forEach(row -> classes.remove(row.objects()));

        // The application defines the lattice of a variable, and a field only forwards to the object in it.
        assertEquals(
                Set.of(LatticeVariable.class, FieldObject.class),
                classes,
                "each further class needs a name and a row in TypeRows");
    }
}
