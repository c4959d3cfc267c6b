// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;

/** Finds threads, pools and timers that lose their work in a lack of heap or threads. */
public final class ThreadRules {

    private static final Set<String> SHARED_TIMER = Set.of("orTimeout", "completeOnTimeout", "delayedExecutor");
    private static final Set<String> NEW_THREADS = Set.of("ofPlatform", "ofVirtual", "startVirtualThread");

    private ThreadRules() {}

    /**
     * Returns the rule that only some classes start threads, delay or repeat tasks, or use the JDK's shared pool and timer.
     *
     * @param simpleNames the classes that may do so, with their nested classes
     */
    public static ArchRule threadsStartOnlyIn(String... simpleNames) {
        return noClasses()
                .that()
                .haveNameNotMatching(".*\\.(" + String.join("|", simpleNames) + ")(\\$.*)?")
                .should()
                .accessTargetWhere(Impurity.threadCreation().or(jdkScheduling()))
                .because("threads and timers have to survive a lack of heap or threads");
    }

    private static DescribedPredicate<JavaAccess<?>> jdkScheduling() {
        return DescribedPredicate.describe("uses a timer or the shared pool of the JDK", access -> {
            JavaClass owner = access.getTargetOwner();
            String name = access.getName();
            return owner.isAssignableTo(ScheduledExecutorService.class)
                    || owner.isAssignableTo(ForkJoinPool.class)
                    || (owner.isEquivalentTo(Thread.class) && NEW_THREADS.contains(name))
                    || (owner.isAssignableTo(CompletionStage.class)
                            && (SHARED_TIMER.contains(name) || (name.endsWith("Async") && !takesExecutor(access))));
        });
    }

    private static boolean takesExecutor(JavaAccess<?> access) {
        return access instanceof JavaCodeUnitAccess<?> call
                && call.getTarget().getRawParameterTypes().stream()
                        .anyMatch(type -> type.isEquivalentTo(Executor.class));
    }
}
