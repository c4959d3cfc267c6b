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
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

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

    private static Health health(ConfigurableApplicationContext application) {
        return application
                .getBean("crdt4jHealthIndicator", HealthIndicator.class)
                .health();
    }

    @Test
    void healthAndMeters_areThere() {
        try (ConfigurableApplicationContext application = start(StarterTest.Nothing.class)) {
            application.getBean(Replica.class).counter("visits").increment();
            assertEquals(Status.UP, health(application).getStatus());
            assertEquals(1, health(application).getDetails().get("objects"));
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
            assertEquals(Status.DOWN, health(application).getStatus());
            assertEquals(
                    replica.storageFailure().orElseThrow(),
                    health(application).getDetails().get("storageFailure"));
        }
    }
}
