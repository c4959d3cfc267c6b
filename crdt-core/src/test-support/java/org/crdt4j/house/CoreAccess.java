// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;

/**
 * The rule for modules that host replicas. Only the packages below {@code spaces.replica} use the inside of a replica. All others use the API
 * of the core, the package {@code spaces.replica.host}, and few other internals.
 */
public final class CoreAccess {
    private static final String ROOT = "org.crdt4j.";
    private static final String OTHER_MODULES = ROOT + "(spaces(?!\\.replica\\.)|kafka)\\..*";
    private static final String INNER_PACKAGES =
            ROOT + "(internal|platform|reports|codec\\.kryo|(spaces\\.)?replica\\..+)";

    private CoreAccess() {}

    /**
     * Returns the rule.
     *
     * @param others the other internals that are allowed: packages, types or members, without {@code org.crdt4j}
     */
    public static ArchRule onlyThroughTheHostOr(String... others) {
        List<String> allowed = Stream.concat(Stream.of("spaces.replica.host"), Stream.of(others))
                .map(name -> ROOT + name + ".")
                .toList();
        return classes()
                .that()
                .resideOutsideOfPackage(ROOT + "spaces.replica..")
                .should(new ArchCondition<>("use no internals of the core but " + allowed) {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                            JavaClass target = dependency.getTargetClass().getBaseComponentType();
                            if (isInternal(target) && isForbidden(target.getName()) && !hasAllowedMember(target)) {
                                events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
                            }
                        }
                        for (JavaAccess<?> access : type.getAccessesFromSelf()) {
                            JavaMember member =
                                    access.getTarget().resolveMember().orElse(null);
                            if (member != null
                                    && (member.isAnnotatedWith(InternalApi.class) || isInternal(member.getOwner()))
                                    && isForbidden(member.getOwner().getName() + "." + member.getName())) {
                                events.add(SimpleConditionEvent.violated(access, access.getDescription()));
                            }
                        }
                    }

                    /* Each access to such a type is still checked. */
                    private boolean hasAllowedMember(JavaClass type) {
                        String prefix = type.getName().replace('$', '.') + ".";
                        return allowed.stream().anyMatch(name -> name.startsWith(prefix));
                    }

                    private boolean isForbidden(String name) {
                        return !name.matches(OTHER_MODULES)
                                && allowed.stream().noneMatch((name.replace('$', '.') + ".")::startsWith);
                    }
                });
    }

    private static boolean isInternal(JavaClass type) {
        return type.getPackageName().matches(INNER_PACKAGES)
                || type.isAnnotatedWith(InternalApi.class)
                || type.getEnclosingClass().filter(CoreAccess::isInternal).isPresent();
    }
}
