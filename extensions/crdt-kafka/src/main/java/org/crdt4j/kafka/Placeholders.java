// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Resolves Kafka's placeholders, such as <code>${file:...}</code>, in the settings that this library reads itself. All other placeholders are
 * left to Kafka's clients, so that each new client gets the present value of a secret.
 */
final class Placeholders {

    /* A setting belongs here if our code parses, compares or prints its value. */
    private static final List<String> READ_BY_ALL = List.of(
            "request.timeout.ms",
            "fetch.max.bytes",
            "batch.size",
            "max.poll.records",
            "client.id",
            "interceptor.classes",
            "metric.reporters",
            "group.protocol");

    /* Shards ignore the group of the application, so its placeholder need not be resolvable for them. */
    private static final List<String> READ_BY_READERS =
            Stream.concat(READ_BY_ALL.stream(), Stream.of("group.id")).toList();

    private Placeholders() {}

    /**
     * Returns a copy of the settings in which those that {@link Clients} reads are resolved.
     *
     * @throws org.apache.kafka.common.KafkaException if a provider cannot be created or cannot read its source
     */
    static Map<String, Object> resolveForClients(Map<String, Object> settings) {
        return resolve(settings, READ_BY_ALL);
    }

    /** Acts like {@link #resolveForClients}, and also resolves the group of a {@link TopicReader}. */
    static Map<String, Object> resolveForReader(Map<String, Object> settings) {
        return resolve(settings, READ_BY_READERS);
    }

    private static Map<String, Object> resolve(Map<String, Object> settings, List<String> names) {
        Map<String, Object> resolved = new HashMap<>(settings);
        List<String> unresolved = names.stream()
                .filter(name -> settings.get(name) instanceof String text && text.contains("${"))
                .toList();
        if (!unresolved.isEmpty()) {
            /* Kafka resolves all that it is given, and reading a secret can be a remote call. */
            Map<String, Object> asked = new HashMap<>(settings);
            asked.keySet()
                    .removeIf(name ->
                            !unresolved.contains(name) && !name.startsWith(AbstractConfig.CONFIG_PROVIDERS_CONFIG));
            Map<String, Object> answers = new AbstractConfig(new ConfigDef(), asked, false).originals();
            unresolved.forEach(name -> resolved.put(name, answers.get(name)));
        }
        return resolved;
    }
}
