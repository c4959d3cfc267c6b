// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import org.crdt4j.house.CommonRules;
import org.crdt4j.house.Impurity;

/** The rules of this module. Those that the modules share are shown to catch something in {@code crdt-core}. */
@AnalyzeClasses(packages = HouseRulesTest.ROOT, importOptions = ImportOption.DoNotIncludeTests.class)
final class HouseRulesTest {
    static final String ROOT = "org.crdt4j.spaces";

    @ArchTest
    static final ArchRule noCycles =
            slices().matching("org.crdt4j.(**)").should().beFreeOfCycles();

    /** The cache serves crdt-kafka too, which has no store. */
    @ArchTest
    static final ArchRule theCacheKnowsNoStore = noClasses()
            .that()
            .resideInAPackage(ROOT + ".cache")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(ROOT, ROOT + ".store");

    @ArchTest
    static final ArchRule aStoreKnowsOnlyBytes = noClasses()
            .that()
            .resideInAPackage(ROOT + ".store")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(ROOT, ROOT + ".cache", "org.crdt4j.replica..");

    @ArchTest
    static final ArchRule fewClassesCreateThreads = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(Threads|Links)(\\$.*)?")
            .should()
            .accessTargetWhere(Impurity.threadCreation());

    @ArchTest
    static final ArchRule onlyTheNetworkOfAClientHasSockets = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(Client|Jdk)Network(\\$.*)?")
            .should()
            .dependOnClassesThat(Impurity.networking());

    @ArchTest
    static final ArchRule noKryoAndNoSql =
            noClasses().should().dependOnClassesThat().resideInAnyPackage("com.esotericsoftware..", "java.sql..");

    @ArchTest
    static final ArchTests common = ArchTests.in(CommonRules.class);
}
