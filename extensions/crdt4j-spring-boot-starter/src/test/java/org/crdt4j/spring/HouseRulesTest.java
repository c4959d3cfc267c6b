// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import org.crdt4j.house.OwnPackage;
import org.crdt4j.house.ThreadRules;

/** The rules of this module. */
@AnalyzeClasses(locations = OwnPackage.class, importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
final class HouseRulesTest {

    @ArchTest
    static final ArchRule oneWayToStartThreads = ThreadRules.threadsStartOnlyIn();
}
