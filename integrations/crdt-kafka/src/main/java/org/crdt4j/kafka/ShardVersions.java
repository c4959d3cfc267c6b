// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;

/**
 * What an instance has seen of some shards: a token of changes, which can travel as text to another instance that has to {@linkplain KafkaObjects#await
 * await} them.
 *
 * @param versions the version of each shard, by its number
 */
public record ShardVersions(Map<Integer, VersionVector> versions) {

    /**
     * Keeps a copy.
     *
     * @param versions the version of each shard, by its number
     */
    public ShardVersions {
        versions = Map.copyOf(versions);
    }

    /** {@return the text for {@link #parse}: letters, digits and punctuation that a header of HTTP can have} */
    public String toText() {
        return new TreeMap<>(versions)
                .entrySet().stream()
                        .map(each -> each.getKey() + ":" + each.getValue().toText())
                        .collect(Collectors.joining(";"));
    }

    /**
     * Reads what {@link #toText} has written.
     *
     * @param text the text
     * @return the versions
     * @throws CorruptDataException if it is something else
     */
    public static ShardVersions parse(String text) {
        Map<Integer, VersionVector> versions = new TreeMap<>();
        for (String each : text.isEmpty() ? new String[0] : text.split(";", -1)) {
            int colon = each.indexOf(':');
            try {
                int shard = Integer.parseInt(each.substring(0, Math.max(0, colon)));
                versions.put(shard, VersionVector.parse(each.substring(colon + 1)));
            } catch (NumberFormatException nonsense) {
                throw new CorruptDataException("not the versions of shards: '" + each + "'");
            }
        }
        return new ShardVersions(versions);
    }
}
