// SPDX-License-Identifier: Apache-2.0
package org.crdt4j;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.ArchTest;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.replica.Handle;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.Transaction;

/** After the dot, an IDE offers only what users may call. {@link HouseRulesTest} runs these rules on the classes that it has imported. */
final class CodeCompletionRules {

    @ArchTest
    void replica_offersOneInternalMethod(JavaClasses core) {
        assertEquals(
                Set.of("Replica.parts", "ReplicaBuilder.parts"),
                internalMethods(
                        core,
                        type -> type.isEquivalentTo(Replica.class)
                                || type.isEquivalentTo(ReplicaBuilder.class)
                                || type.isEquivalentTo(Transaction.class)),
                "Move the others to the result of parts()");
    }

    @ArchTest
    void handles_offerNone(JavaClasses core) {
        assertEquals(
                Set.of(),
                internalMethods(
                        core,
                        type -> type.isAssignableTo(Handle.class)
                                || type.getName().startsWith("org.crdt4j.replica.Replicated")),
                "Make them package-private, and call them through HandleInternals");
    }

    @ArchTest
    void causalTypes_offerOnlyThoseOfInterfacesAndAFewOfTheirOwn(JavaClasses core) {
        assertEquals(
                new TreeSet<>(Set.of(
                        "AddWinsSet.checkRoomFor",
                        "LastWriterWinsMap.checkRoomFor",
                        "Document.toMap",
                        "Document.writeMap",
                        "Document.field",
                        "Document.updateField",
                        "ExpiringMap.reportedValue",
                        "ExpiringMap.withdraw",
                        "LastWriterWinsRegister.assignAfter",
                        "LastWriterWinsRegister.assignAgain",
                        "MultiValueRegister.assignOwn",
                        "MultiValueRegister.assignAll",
                        "ObservedRemoveMap.storeAt",
                        "OrderedCrdt.takeDisplaced",
                        "Document.jsonValue",
                        "ObservedRemoveMap.jsonValue",
                        "SerializableObject.jsonValue",
                        "CausalCrdt.compact",
                        "Crdt.compact",
                        "Mergeable.replicaIdCount")),
                internalMethods(core, type -> type.isAssignableTo(CausalCrdt.class)),
                "Make the others protected, and call them through CausalInternals");
    }

    /* An override is internal too, so each public method is looked up in all types above its own. */
    private static Set<String> internalMethods(JavaClasses core, Predicate<JavaClass> isChosen) {
        return core.stream()
                .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                .filter(type -> !type.isAnnotatedWith(InternalApi.class) && isChosen.test(type))
                .flatMap(type -> type.getAllMethods().stream()
                        .filter(method -> method.isAnnotatedWith(InternalApi.class) && isOffered(method, type)))
                .map(method -> method.getOwner().getSimpleName() + "." + method.getName())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isOffered(JavaMethod declared, JavaClass type) {
        return type.getAllMethods().stream()
                .anyMatch(method -> method.getName().equals(declared.getName())
                        && method.getRawParameterTypes().equals(declared.getRawParameterTypes())
                        && method.getModifiers().contains(JavaModifier.PUBLIC)
                        && !method.getModifiers().contains(JavaModifier.STATIC));
    }
}
