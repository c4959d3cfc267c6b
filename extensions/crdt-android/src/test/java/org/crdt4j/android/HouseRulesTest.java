// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import org.crdt4j.house.CommonRules;
import org.crdt4j.house.OwnPackage;
import org.crdt4j.house.ThreadRules;

/** The rules of this module. The tests of its store need Android's SQLite, and are in {@code extensions/checks/android}. */
@AnalyzeClasses(locations = OwnPackage.class, importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
final class HouseRulesTest {

    /** The unit tests of an app run on a JVM, where the classes of Android only throw. */
    @ArchTest
    static final ArchRule onlyTheStoreNeedsAndroid = noClasses()
            .that()
            .haveNameMatching(".*\\.(AppSpaces|OpenSpace|OkHttpNetwork|Incoming|Outgoing)(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("android..");

    @ArchTest
    static final ArchRule oneWayToStartThreads = ThreadRules.threadsStartOnlyIn();

    @ArchTest
    static final ArchTests common = ArchTests.in(CommonRules.class);
}
