// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.crdt4j.causality.ReplicaId;

/**
 * The names of the instances that have opened a shard, for the log; a replica ID is only a hash of its name. An epoch record has the name in a
 * header, and a marker repeats those of the holders of rights. Thread-safe.
 */
final class InstanceNames {

    private static final String HEADER = "instance";

    private final Map<ReplicaId, String> names = new ConcurrentHashMap<>();

    static ReplicaId replicaIdOf(String name) {
        return ReplicaId.of(TopicLayout.hashOf(name));
    }

    static void addTo(Headers headers, String name) {
        headers.add(HEADER, name.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds the known names of some replica IDs. */
    void addTo(Headers headers, Set<ReplicaId> replicaIds) {
        names.forEach((replicaId, name) -> {
            if (replicaIds.contains(replicaId)) {
                addTo(headers, name);
            }
        });
    }

    void take(Headers headers) {
        for (Header header : headers.headers(HEADER)) {
            if (header.value() != null) {
                String name = new String(header.value(), StandardCharsets.UTF_8);
                names.put(replicaIdOf(name), name);
            }
        }
    }

    String describe(ReplicaId replicaId) {
        String name = names.get(replicaId);
        return name == null ? "an instance whose name is not known" : "the instance '" + name + "'";
    }
}
