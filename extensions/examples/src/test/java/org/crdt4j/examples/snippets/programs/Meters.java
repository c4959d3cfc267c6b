// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;

public class Meters {
    static void publish(Spaces spaces, MeterRegistry registry) {
        Gauge.builder("crdt4j.spaces.storing", spaces, it -> it.stats().isStoring() ? 1 : 0)
                .register(registry);
        Gauge.builder("crdt4j.spaces.behind", spaces, it -> it.stats().behind()).register(registry);
        FunctionCounter.builder("crdt4j.spaces.losses", spaces, it ->
                        (double) it.stats().losses())
                .register(registry);
    }

    public static void main(String[] arguments) {
        MeterRegistry registry = new SimpleMeterRegistry(); // stands for the registry of your monitoring system
        Path file = Path.of(arguments[0], "shop.db"); // the argument is a directory
        try (Spaces spaces = Spaces.builder("shop").store(JdbcStore.file(file)).open()) {
            publish(spaces, registry);
            System.out.println(registry.get("crdt4j.spaces.behind").gauge().value()); // prints 0.0
        }
    }
}
