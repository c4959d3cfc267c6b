// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spring.cache.ReplicatedCacheManager;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/** What an application with the actuator tells of its replica. */
final class ActuatorTest {

    static class FullDisk {

        @Bean
        ReplicaCustomizer fullDisk() {
            return replica -> replica.storage(new Storage() {
                @Override
                public Optional<byte[]> loadSnapshot() {
                    return Optional.empty();
                }

                @Override
                public List<byte[]> loadRecords() {
                    return List.of();
                }

                @Override
                public void append(byte[] record) {
                    throw new IllegalStateException("the disk is full");
                }

                @Override
                public void replaceBy(byte[] snapshot) {}

                @Override
                public void close() {}
            });
        }
    }

    private static ConfigurableApplicationContext start(Class<?> beans) {
        return Application.start(WebApplicationType.NONE, Application.Whole.class, beans);
    }

    /* The classes for health are in other packages in Spring Boot 3 and 4. */
    private static Object health(ConfigurableApplicationContext application, String expression) {
        return health(application, "crdt4j", expression);
    }

    private static Object health(ConfigurableApplicationContext application, String entry, String expression) {
        return new SpelExpressionParser()
                .parseExpression("health()." + expression)
                .getValue(application.getBean(entry + "HealthIndicator"));
    }

    @Test
    void healthAndMeters_areThere() {
        try (ConfigurableApplicationContext application = start(StarterTest.Nothing.class)) {
            application.getBean(Replica.class).counter("visits").increment();
            assertEquals("UP", health(application, "status.code"));
            assertEquals(1, health(application, "details['objects']"));
            MeterRegistry registry = application.getBean(MeterRegistry.class);
            assertEquals(
                    1, registry.get("crdt4j.replica.events").functionCounter().count());
        }
    }

    @Test
    void replicaWhoseStorageHasFailed_isDownAndSaysWhy() {
        try (ConfigurableApplicationContext application = start(FullDisk.class)) {
            Replica replica = application.getBean(Replica.class);
            assertThrows(RuntimeException.class, () -> replica.counter("visits").increment());
            assertEquals("DOWN", health(application, "status.code"));
            assertEquals(replica.storageFailure().orElseThrow(), health(application, "details['storageFailure']"));
        }
    }

    /** Its store throws an error at the next poll after a test has asked for that. */
    static class BrokenDriver {
        final AtomicBoolean fails = new AtomicBoolean();

        @Bean
        Store store() {
            Store real = new MemoryStore();
            return (Store) Proxy.newProxyInstance(
                    Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                        if (Set.of("heads", "feed").contains(method.getName()) && fails.getAndSet(false)) {
                            throw new NoClassDefFoundError("of the driver");
                        }
                        return method.invoke(real, arguments);
                    });
        }
    }

    @Test
    @Tag("slow")
    void errorInAThread_isADetailAndAGauge_andChangesNoStatus() {
        try (ConfigurableApplicationContext application = Application.start(
                WebApplicationType.NONE,
                Application.Whole.class,
                BrokenDriver.class,
                "spring.datasource.url=jdbc:sqlite::memory:",
                "crdt4j.spaces.enabled=true",
                "crdt4j.spaces.poll-every=10ms",
                "crdt4j.node.enabled=true",
                "crdt4j.cache.enabled=true")) {
            MeterRegistry meters = application.getBean(MeterRegistry.class);
            Gauge ofCache = meters.get("crdt4j.cache.thread.failed").gauge();
            Gauge ofSpaces = meters.get("crdt4j.spaces.thread.failed").gauge();
            assertEquals(0, ofCache.value() + ofSpaces.value());
            assertNull(health(application, "crdt4jSpaces", "details['threadFailure']"));

            application.getBean(BrokenDriver.class).fails.set(true);
            Await.until("the spaces report the error", () -> ofSpaces.value() == 1);
            assertNull(health(application, "details['threadFailure']"));

            ReplicatedCacheManager caches = (ReplicatedCacheManager) application.getBean(CacheManager.class);
            caches.atFirstEviction(() -> {
                throw new StackOverflowError();
            });
            caches.getCache("prices").evict("milk");
            Await.until("the cache reports the error", () -> ofCache.value() == 1);

            String inCache = "cache: " + caches.threadFailure().orElseThrow();
            String inSpaces = application.getBean(Spaces.class).threadFailure().orElseThrow();
            assertEquals(inCache, health(application, "details['threadFailure']"));
            assertEquals(inSpaces + "; " + inCache, health(application, "crdt4jSpaces", "details['threadFailure']"));
            assertEquals("UP", health(application, "status.code"));
            assertEquals("UP", health(application, "crdt4jSpaces", "status.code"));
            ApplicationAvailability probes = application.getBean(ApplicationAvailability.class);
            assertEquals(LivenessState.CORRECT, probes.getLivenessState());
            assertEquals(ReadinessState.ACCEPTING_TRAFFIC, probes.getReadinessState());
        }
    }
}
