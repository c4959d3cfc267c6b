// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.metrics.JmxReporter;

/** Adapts properties that are shared with the application's own clients. */
final class SharedProperties {

    private static final String INTERCEPTORS = "interceptor.classes";
    private static final String REPORTERS = "metric.reporters";

    private SharedProperties() {}

    /** Returns the entries of properties, including their defaults. */
    static Map<String, Object> settingsOf(Properties properties) {
        Map<String, Object> settings = new HashMap<>();
        properties.stringPropertyNames().forEach(key -> settings.put(key, properties.getProperty(key)));
        properties.forEach((key, value) -> settings.put(String.valueOf(key), value));
        return settings;
    }

    /** Returns the settings that producers need in place of the shared ones. */
    static Map<String, Object> ofProducers(Map<String, Object> shared) {
        return interceptors(shared, ProducerInterceptor.class, ConsumerInterceptor.class);
    }

    /** Returns the settings that consumers need in place of the shared ones. */
    static Map<String, Object> ofConsumers(Map<String, Object> shared) {
        return interceptors(shared, ConsumerInterceptor.class, ProducerInterceptor.class);
    }

    /** Clients with one id replace and remove each other's metrics in JMX. The id stays, since quotas go by it. */
    static void leaveJmxToTheApplication(Map<String, Object> shared) {
        if (shared.get("client.id") instanceof String id && !id.isBlank()) {
            shared.put(REPORTERS, without(shared.getOrDefault(REPORTERS, ""), JmxReporter.class::equals));
        }
    }

    private static Map<String, Object> interceptors(Map<String, Object> shared, Class<?> kind, Class<?> otherKind) {
        Object all = shared.get(INTERCEPTORS);
        return all == null
                ? Map.of()
                : Map.of(
                        INTERCEPTORS,
                        without(all, each -> otherKind.isAssignableFrom(each) && !kind.isAssignableFrom(each)));
    }

    private static List<?> without(Object classes, Predicate<Class<?>> isLeftOut) {
        return ((List<?>) ConfigDef.parseType("classes", classes, ConfigDef.Type.LIST))
                .stream().filter(each -> !isLeftOut.test(classOf(each))).toList();
    }

    /* A wrong name stays in its list, so that the client reports it. */
    private static Class<?> classOf(Object nameOrClass) {
        try {
            return (Class<?>) ConfigDef.parseType("class", nameOrClass, ConfigDef.Type.CLASS);
        } catch (ConfigException unknown) {
            return Object.class;
        }
    }
}
