// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.types;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.Set;
import java.util.stream.Collectors;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.LatticeVariable;
import org.crdt4j.document.FieldObject;
import org.crdt4j.replica.Replica;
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
    @Tag("slow")
    void eachPublicClassOfObjects_hasARow() {
        Set<Class<?>> classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("org.crdt4j").stream()
                        .filter(type -> type.isAssignableTo(Crdt.class)
                                && !type.getPackageName().contains(".replica"))
                        .filter(type ->
                                type.getModifiers().containsAll(Set.of(JavaModifier.PUBLIC, JavaModifier.FINAL)))
                        .map(JavaClass::reflect)
                        .collect(Collectors.toSet());
        TypeRows.ROWS.forEach(row -> classes.remove(row.objects()));

        // The application defines the lattice of a variable, and a field only forwards to the object in it.
        assertEquals(
                Set.of(LatticeVariable.class, FieldObject.class),
                classes,
                "each further class needs a row in TypeRows.ROWS");
    }
}
