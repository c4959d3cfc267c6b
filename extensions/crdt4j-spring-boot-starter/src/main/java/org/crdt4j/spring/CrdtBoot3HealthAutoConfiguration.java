// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Supplier;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Spaces;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * The same health entries in Spring Boot 3. Its classes are in another package of an artifact that version 4 also has, so they cannot be on
 * the compiler's class path and are used by reflection.
 */
@AutoConfiguration(after = CrdtAutoConfiguration.class)
@ConditionalOnClass(name = CrdtBoot3HealthAutoConfiguration.PACKAGE + "HealthIndicator")
@Conditional(CrdtBoot3HealthAutoConfiguration.IsEnabled.class)
class CrdtBoot3HealthAutoConfiguration {

    static final String PACKAGE = "org.springframework.boot.actuate.health.";

    static final class IsEnabled implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            boolean byDefault = environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
            return environment.getProperty("management.health.crdt4j.enabled", Boolean.class, byDefault);
        }
    }

    /* Spring creates a factory early, to learn its type, so it must not need the replica yet. */
    @Bean
    @ConditionalOnBean(Replica.class)
    static Indicator crdt4jHealthIndicator(
            ObjectProvider<Replica> replica, ObjectProvider<GossipNode> node, ObjectProvider<ThreadFailures> failures) {
        return new Indicator(() -> HealthReport.of(
                replica.getObject(), node.getIfAvailable(), failures.getIfAvailable(ThreadFailures::new)));
    }

    @Bean
    @ConditionalOnBean(Spaces.class)
    static Indicator crdt4jSpacesHealthIndicator(
            ObjectProvider<Spaces> spaces, ObjectProvider<ThreadFailures> failures) {
        return new Indicator(() -> HealthReport.of(spaces.getObject(), failures.getIfAvailable(ThreadFailures::new)));
    }

    @Bean
    @ConditionalOnBean(SpaceFollowers.class)
    static Indicator crdt4jFollowersHealthIndicator(ObjectProvider<SpaceFollowers> followers) {
        return new Indicator(() -> HealthReport.of(followers.getObject()));
    }

    record Indicator(Supplier<HealthReport> reports) implements FactoryBean<Object>, InvocationHandler {

        @Override
        public Class<?> getObjectType() {
            return type("HealthIndicator");
        }

        @Override
        public Object getObject() {
            Class<?> type = getObjectType();
            return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            return switch (method.getName()) {
                case "health" -> health(reports.get());
                case "equals" -> proxy == arguments[0];
                case "hashCode", "toString" -> method.invoke(this);
                default -> InvocationHandler.invokeDefault(proxy, method, arguments);
            };
        }

        private static Object health(HealthReport report) throws ReflectiveOperationException {
            Object builder =
                    type("Health").getMethod(report.isUp() ? "up" : "down").invoke(null);
            builder.getClass().getMethod("withDetails", Map.class).invoke(builder, report.details());
            return builder.getClass().getMethod("build").invoke(builder);
        }

        private static Class<?> type(String name) {
            return ClassUtils.resolveClassName(PACKAGE + name, Indicator.class.getClassLoader());
        }
    }
}
