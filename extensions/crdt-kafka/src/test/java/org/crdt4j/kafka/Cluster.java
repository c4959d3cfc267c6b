// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Instances with {@link Writer}s on topics of their own, and what was confirmed to them. */
final class Cluster {

    private static final int SHARDS = 4;

    private final String name;
    private final Function<String, KafkaObjectsBuilder> builders;
    private final Map<String, List<Integer>> confirmed = new HashMap<>();

    Cluster() {
        this(SharedBroker.name(), SharedBroker::builder);
    }

    Cluster(String name, Function<String, KafkaObjectsBuilder> builders) {
        this.name = name;
        this.builders = builders;
    }

    KafkaObjects open(String instance, long statesAfter) {
        return builders.apply(name)
                .instance(instance)
                .shards(SHARDS)
                .writeStates(statesAfter, Duration.ofHours(1))
                .open();
    }

    private static Map<String, Object> content(KafkaObjects objects) {
        Map<String, Object> content = new TreeMap<>();
        for (int index = 0; index < Writer.OBJECTS; index++) {
            String object = "set" + index;
            content.put(object, new TreeSet<>(objects.<String>set(object).elements()));
            content.put("count" + object, objects.counter("count" + object).value());
        }
        return content;
    }

    void stop(Writer writer) throws InterruptedException {
        confirmed.put(writer.name, writer.stop());
    }

    /** Checks that {@code close()} returns, and that a new instance then has all that the closed one had accepted. */
    void checkStored(Shutdown shutdown) throws Exception {
        assertFalse(shutdown.reportsLoss(), "close() has thrown");
        assertEquals(List.of(), missingAfter(shutdown), "close() has returned, but changes are lost");
    }

    List<Integer> missingAfter(Shutdown shutdown) {
        try (KafkaObjects fresh = open("fresh", Long.MAX_VALUE)) {
            return shutdown.missingAt(fresh);
        }
    }

    /** All instances agree, a new one too, and nothing confirmed is missing. */
    void checkAgreement(KafkaObjects... live) {
        try (KafkaObjects fresh = open("fresh", Long.MAX_VALUE)) {
            List<KafkaObjects> all = new ArrayList<>(List.of(live));
            all.add(fresh);
            Await.until(() -> {
                Set<Map<String, Object>> contents = new HashSet<>();
                all.forEach(each -> contents.add(content(each)));
                return contents.size() == 1;
            });
            Map<String, Object> content = content(fresh);
            confirmed.forEach((writer, numbers) -> {
                assertTrue(!numbers.isEmpty(), writer + " has written nothing");
                for (int number : numbers) {
                    Set<?> elements = (Set<?>) content.get("set" + number % Writer.OBJECTS);
                    assertTrue(elements.contains(writer + "-" + number), writer + "-" + number + " is missing");
                }
            });
        }
    }
}
