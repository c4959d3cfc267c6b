// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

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

    /** Jetty has a pool of its own, which this rule does not see. The {@link Watchdog} watches its acceptor and its selectors. */
    @ArchTest
    static final ArchRule oneWayToStartThreads = ThreadRules.threadsStartOnlyIn();
}
