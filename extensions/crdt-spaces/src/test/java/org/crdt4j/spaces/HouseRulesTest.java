// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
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
import org.crdt4j.house.CommonRules;
import org.crdt4j.house.CoreAccess;
import org.crdt4j.house.Impurity;
import org.crdt4j.house.OwnPackage;
import org.crdt4j.house.ThreadRules;

/** The rules of this module. Those that the modules share are shown to catch something in {@code crdt-core}. */
@AnalyzeClasses(locations = OwnPackage.class, importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
final class HouseRulesTest {
    static final String ROOT = "org.crdt4j.spaces";

    /** The packages that work on the inside of a replica. */
    private static final String REPLICA = ROOT + ".replica";

    /** The packages by rank. Each may use those of a lower rank. The API package, whose key is empty, wires them. */
    private static final Map<String, Integer> RANKS = Map.ofEntries(
            Map.entry("replica.initial", -4),
            Map.entry("replica.upload", -3),
            Map.entry("replica.queue", -2),
            Map.entry("replica.host", -1),
            Map.entry("threads", 0),
            Map.entry("memory", 1),
            Map.entry("presence", 0),
            Map.entry("store", 2),
            Map.entry("socket", 2),
            Map.entry("cache", 2),
            Map.entry("access", 3),
            Map.entry("runtime", 3),
            Map.entry("servlet", 3),
            Map.entry("sync", 3),
            Map.entry("lease", 3),
            Map.entry("log", 3),
            Map.entry("protocol", 4),
            Map.entry("history", 4),
            Map.entry("loaded", 4),
            Map.entry("snapshot", 5),
            Map.entry("rights", 5),
            Map.entry("expiry", 5),
            Map.entry("initial", 5),
            Map.entry("host", 6),
            Map.entry("client", 7),
            Map.entry("server", 7),
            Map.entry("", 8));

    /** The one exception to the ranks: every package may name these values of the API, which name nothing else of the module. */
    private static final DescribedPredicate<JavaClass> SHARED = DescribedPredicate.describe(
            "are shared",
            type -> type.getBaseComponentType()
                    .getName()
                    .matches(ROOT + "\\.(LostChangesException|SpacesStats)(\\$.*)?"));

    @ArchTest
    static final ArchRule dependenciesPointDown = classes()
            .should(new ArchCondition<>("have a rank, and depend only on lower ranks and on shared types") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                    String own = partOf(type);
                    events.add(new SimpleConditionEvent(type, RANKS.containsKey(own), type.getName() + " has no rank"));
                    for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                        JavaClass target = dependency.getTargetClass().getBaseComponentType();
                        boolean allowed = !target.getPackageName().startsWith(ROOT)
                                || SHARED.test(target)
                                || partOf(target).equals(own)
                                || RANKS.getOrDefault(partOf(target), Integer.MAX_VALUE) < RANKS.getOrDefault(own, 0);
                        if (!allowed) {
                            events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
                        }
                    }
                }
            });

    @ArchTest
    static final ArchRule sharedTypesNameOnlyEachOther = noClasses()
            .that(SHARED)
            .should()
            .dependOnClassesThat(resideInAPackage(ROOT + "..").and(DescribedPredicate.not(SHARED)));

    @ArchTest
    static final ArchRule noCycles = slices().matching("org.crdt4j.(**)")
            .should()
            .beFreeOfCycles()
            .ignoreDependency(DescribedPredicate.alwaysTrue(), SHARED);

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
            .resideInAnyPackage(ROOT, ROOT + ".cache", REPLICA + "..", "org.crdt4j.replica..");

    /** Like the replica itself, this code gets its time and its randomness from the settings, and runs on the thread of its caller. */
    @ArchTest
    static final ArchRule theInsideOfAReplicaIsDeterministic = noClasses()
            .that()
            .resideInAPackage(REPLICA + "..")
            .should()
            .dependOnClassesThat(Impurity.threading())
            .orShould()
            .dependOnClassesThat(resideInAPackage("org.crdt4j.threads"))
            .orShould()
            .accessTargetWhere(Impurity.clockRead())
            .orShould()
            .accessTargetWhere(Impurity.unseededRandomness());

    /** The packages below the host work on the parts of a replica, and name only one plain value of its API. */
    @ArchTest
    static final ArchRule onlyTheHostNamesAReplica = noClasses()
            .that()
            .resideInAPackage(REPLICA + "..")
            .and()
            .resideOutsideOfPackage(REPLICA + ".host")
            .should()
            .dependOnClassesThat(
                    resideInAPackage("org.crdt4j.replica").and(DescribedPredicate.not(simpleName("ObjectChange"))));

    @ArchTest
    static final ArchRule oneWayToStartThreads = ThreadRules.threadsStartOnlyIn();

    @ArchTest
    static final ArchRule onlyTheNetworkOfAClientHasSockets = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(ClientNetwork|JdkNetwork|SharedHttpClient)(\\$.*)?")
            .should()
            .dependOnClassesThat(Impurity.networking());

    @ArchTest
    static final ArchRule noKryoAndNoSql =
            noClasses().should().dependOnClassesThat().resideInAnyPackage("com.esotericsoftware..", "java.sql..");

    @ArchTest
    static final ArchRule oneWayIntoTheCore = CoreAccess.onlyThroughTheHostOr(
            "platform",
            "threads",
            "internal.CloseListeners",
            "crdt.PrintableText",
            "hooks.RightsRule",
            "codec.ClassConflict",
            "codec.ClassLayout",
            "codec.ClassLayouts",
            "codec.ForeignClasses",
            "document.DocumentInternals",
            "document.Policy",
            "document.ProtectedItems",
            "replica.LocalEvent",
            "replica.Succession",
            "replica.Replica.parts",
            "replica.ReplicaBuilder.parts",
            "replica.ReplicaBuilder.Parts.id",
            "replica.WiredParts.succession",
            "replica.WiredParts.readTogether",
            "replica.WiredParts.trim",
            "replica.RoutedObjects",
            "spaces.replica.queue.Entry",
            "spaces.replica.queue.Reissued",
            "spaces.replica.queue.Verdicts");

    @ArchTest
    static final ArchTests common = ArchTests.in(CommonRules.class);

    private static String partOf(JavaClass type) {
        String[] names = type.getPackageName().substring(ROOT.length()).split("\\.", -1);
        if (type.getPackageName().startsWith(REPLICA + ".")) {
            return names[1] + "." + names[2];
        }
        return names.length > 1 ? names[1] : "";
    }
}
