// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Map;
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
        return ShardText.of(versions, VersionVector::toText);
    }

    /**
     * Parses the result of {@link #toText}.
     *
     * @throws CorruptDataException if the text is malformed
     */
    public static ShardVersions parse(String text) {
        return new ShardVersions(ShardText.parse(text, VersionVector::parse));
    }
}
