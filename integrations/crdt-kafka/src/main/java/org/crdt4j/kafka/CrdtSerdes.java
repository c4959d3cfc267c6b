// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Objects;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.CrdtException;
import org.jspecify.annotations.Nullable;

/**
 * Serdes that write the states and deltas of a type into Kafka records, for Kafka Streams or for topics of your own. An aggregate that {@linkplain
 * Delta#join joins} them is right although records are repeated or reordered.
 *
 * <p>The bytes are those of {@link Codec#encode(CrdtType, Delta)}, and null stays null. What cannot be written or read, such as the delta of
 * another type, causes a {@link SerializationException}. Thread-safe.
 */
public final class CrdtSerdes {

    private CrdtSerdes() {}

    /** {@return the serde of a type whose values are strings, numbers and the like} */
    public static <D extends Delta<D>> Serde<D> of(CrdtType<?, D, ?> type) {
        return of(type, Codec.standard());
    }

    /** {@return the serde of a type whose values are of classes that a codec has registered} */
    public static <D extends Delta<D>> Serde<D> of(CrdtType<?, D, ?> type, Codec codec) {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(codec, "codec");
        return Serdes.serdeFrom(
                (topic, delta) -> encode(type, codec, topic, delta),
                (topic, bytes) -> decode(type, codec, topic, bytes));
    }

    private static <D extends Delta<D>> byte @Nullable [] encode(
            CrdtType<?, D, ?> type, Codec codec, String topic, @Nullable D delta) {
        try {
            return delta == null ? null : codec.encode(type, delta);
        } catch (CrdtException | IllegalArgumentException refusal) {
            throw new SerializationException(
                    "a value for " + topic + " cannot be written: " + refusal.getMessage(), refusal);
        }
    }

    private static <D extends Delta<D>> @Nullable D decode(
            CrdtType<?, D, ?> type, Codec codec, String topic, byte @Nullable [] bytes) {
        try {
            return bytes == null ? null : codec.decode(type, bytes);
        } catch (CrdtException refusal) {
            throw new SerializationException(
                    "a value of " + topic + " cannot be read: " + refusal.getMessage(), refusal);
        }
    }
}
