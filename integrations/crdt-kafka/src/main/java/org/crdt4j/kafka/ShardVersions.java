// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;

/**
 * The versions of some shards. Send it as text to another instance, which can {@linkplain KafkaObjects#await await} the changes.
 *
 * @param versions the version of each shard, by its number
 */
public record ShardVersions(Map<Integer, VersionVector> versions) {

    /** Copies the map. */
    public ShardVersions {
        versions = Map.copyOf(versions);
    }

    /** {@return the text for {@link #parse}, which is valid in an HTTP header} */
    public String toText() {
        return new TreeMap<>(versions)
                .entrySet().stream()
                        .map(each -> each.getKey() + ":" + each.getValue().toText())
                        .collect(Collectors.joining(";"));
    }

    /**
     * Parses the result of {@link #toText}.
     *
     * @throws CorruptDataException if the text is malformed
     */
    public static ShardVersions parse(String text) {
        Map<Integer, VersionVector> versions = new TreeMap<>();
        for (String each : text.isEmpty() ? new String[0] : text.split(";", -1)) {
            int colon = each.indexOf(':');
            try {
                int shard = Integer.parseInt(each.substring(0, Math.max(0, colon)));
                versions.put(shard, VersionVector.parse(each.substring(colon + 1)));
            } catch (NumberFormatException malformed) {
                throw new CorruptDataException("not the versions of shards: '" + each + "'");
            }
        }
        return new ShardVersions(versions);
    }
}
