// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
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
        return new SpelExpressionParser()
                .parseExpression("health()." + expression)
                .getValue(application.getBean("crdt4jHealthIndicator"));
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
}
