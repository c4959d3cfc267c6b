// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import org.crdt4j.house.CommonRules;
import org.crdt4j.house.Impurity;
import org.crdt4j.house.OwnPackage;
import org.crdt4j.house.ThreadRules;

/** The rules of this module. {@code crdt-core} tests that the common rules detect violations. */
@AnalyzeClasses(locations = OwnPackage.class, importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
final class HouseRulesTest {
    static final String ROOT = "org.crdt4j.yjs";

    @ArchTest
    static final ArchRule bytesKnowNothingOfDocuments = noClasses()
            .that()
            .resideInAPackage(ROOT + ".wire")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT);

    @ArchTest
    static final ArchRule noPackageCycles =
            slices().matching(ROOT + ".(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule oneWayToStartThreads = ThreadRules.threadsStartOnlyIn();

    @ArchTest
    static final ArchRule noSockets = noClasses().should().dependOnClassesThat(Impurity.networking());

    @ArchTest
    static final ArchRule noClockRead = noClasses()
            .that()
            .doNotHaveSimpleName("YEndpoint") // hands the clock to all that need one
            .should()
            .accessTargetWhere(Impurity.clockRead());

    /** A client ID must be unique without coordination. */
    @ArchTest
    static final ArchRule noUnseededRandomness = noClasses()
            .that()
            .doNotHaveSimpleName("ClientNames")
            .should()
            .accessTargetWhere(Impurity.unseededRandomness());

    @ArchTest
    static final ArchRule noKryo =
            noClasses().should().dependOnClassesThat().resideInAPackage("com.esotericsoftware..");

    @ArchTest
    static final ArchTests common = ArchTests.in(CommonRules.class);
}
