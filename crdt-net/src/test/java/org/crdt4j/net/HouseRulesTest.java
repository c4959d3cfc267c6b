// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Map;
import java.util.Set;
import org.crdt4j.house.CommonRules;
import org.crdt4j.house.Impurity;
import org.crdt4j.house.OwnPackage;
import org.crdt4j.house.ThreadRules;

/** The architecture rules of the network module; {@link HouseRulesCatchTest} shows that each can fail. */
@AnalyzeClasses(locations = OwnPackage.class, importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
final class HouseRulesTest {
    static final String ROOT = "org.crdt4j.net";

    /** Which packages of this module each package may use. A new package has to be added here first. */
    private static final Map<String, Set<String>> MAY_USE = Map.ofEntries(
            Map.entry(
                    "node",
                    Set.of(
                            "antientropy",
                            "dissemination",
                            "internal",
                            "member",
                            "membership",
                            "message",
                            "reason",
                            "storage",
                            "threads",
                            "transport")),
            Map.entry("metrics", Set.of("member", "node", "reason")),
            Map.entry("antientropy", Set.of("message")),
            Map.entry("dissemination", Set.of("internal", "message")),
            Map.entry("membership", Set.of("internal", "member", "message", "reason")),
            Map.entry("security", Set.of("message", "reason")),
            Map.entry("transport", Set.of("message", "reason", "security")),
            Map.entry("message", Set.of("member", "reason")),
            Map.entry("internal", Set.of()),
            Map.entry("member", Set.of()),
            Map.entry("reason", Set.of()),
            Map.entry("threads", Set.of()),
            Map.entry("storage", Set.of()));

    private static final String[] PROTOCOLS = {
        ROOT + ".antientropy..",
        ROOT + ".dissemination..",
        ROOT + ".membership..",
        ROOT + ".message..",
        ROOT + ".security.."
    };

    @ArchTest
    static final ArchRule everyClassHasItsPlace = classes()
            .should(new ArchCondition<>("live in a package that has a place, never in the root package") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                    boolean known = MAY_USE.containsKey(partOf(type));
                    events.add(new SimpleConditionEvent(type, known, type.getFullName() + " has no place"));
                }
            });

    @ArchTest
    static final ArchRule dependenciesPointDown = classes()
            .should(new ArchCondition<>("depend only on the packages that theirs may use") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                    Set<String> mayUse = MAY_USE.getOrDefault(partOf(type), Set.of());
                    for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                        String target = partOf(dependency.getTargetClass().getBaseComponentType());
                        boolean allowed = target.isEmpty() || target.equals(partOf(type)) || mayUse.contains(target);
                        events.add(new SimpleConditionEvent(dependency, allowed, dependency.getDescription()));
                    }
                }
            });

    @ArchTest
    static final ArchRule noPackageCycles =
            slices().matching(ROOT + ".(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule protocolsHaveNoThread =
            noClasses().that().resideInAnyPackage(PROTOCOLS).should().dependOnClassesThat(Impurity.threading());

    @ArchTest
    static final ArchRule protocolsHaveNoSocket =
            noClasses().that().resideInAnyPackage(PROTOCOLS).should().dependOnClassesThat(Impurity.networking());

    @ArchTest
    static final ArchRule protocolsDrawNoUnseededRandomness =
            noClasses().that().resideInAnyPackage(PROTOCOLS).should().accessTargetWhere(Impurity.unseededRandomness());

    @ArchTest
    static final ArchRule onlyNodeReadsAClock = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + ".node..")
            .should()
            .accessTargetWhere(Impurity.clockRead());

    @ArchTest
    static final ArchRule oneWayToCreateThreads = ThreadRules.threadsStartOnlyIn("Threads", "Completions");

    /** A thread of a factory would run outside a pool, and so would not survive a shortage. */
    @ArchTest
    static final ArchRule oneWayToStartThreads = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + ".threads..")
            .should()
            .callMethod(Thread.class, "start");

    @ArchTest
    static final ArchRule nobodyKnowsNetty = noClasses().should().dependOnClassesThat(Impurity.netty());

    @ArchTest
    static final ArchRule onlyItsBinderKnowsMicrometer = noClasses()
            .that()
            .doNotHaveSimpleName("MicrometerMetrics")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.micrometer..");

    @ArchTest
    static final ArchRule nobodyKnowsKryo =
            noClasses().should().dependOnClassesThat().resideInAPackage("com.esotericsoftware..");

    @ArchTest
    static final ArchTests common = ArchTests.in(CommonRules.class);

    /** Returns the first package below the module's root; empty for the root itself and for classes of other modules. */
    private static String partOf(JavaClass type) {
        String name = type.getPackageName();
        if (!name.startsWith(ROOT + ".")) {
            return "";
        }
        String below = name.substring(ROOT.length() + 1);
        return below.contains(".") ? below.substring(0, below.indexOf('.')) : below;
    }
}
