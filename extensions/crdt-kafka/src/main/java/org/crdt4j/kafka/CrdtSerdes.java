// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Objects;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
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
 *
 * <p>A record with values of registered classes gets the header {@code crdt4j-classes}, which has the order of their fields. A reader that
 * would mix these fields up throws a {@link SerializationException} too. State stores of Kafka Streams keep no headers, and are not checked.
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
        ClassesHeader classes = new ClassesHeader(codec);
        return Serdes.serdeFrom(new Writer<>(type, codec, classes), new Reader<>(type, codec, classes));
    }

    private record Writer<D extends Delta<D>>(CrdtType<?, D, ?> type, Codec codec, ClassesHeader classes)
            implements Serializer<D> {

        @Override
        public byte @Nullable [] serialize(String topic, @Nullable D delta) {
            return encode(type, codec, topic, delta);
        }

        @Override
        public byte @Nullable [] serialize(String topic, @Nullable Headers headers, @Nullable D delta) {
            byte[] bytes = serialize(topic, delta);
            if (headers != null) {
                classes.write(headers, reporting -> decode(type, reporting, topic, bytes));
            }
            return bytes;
        }
    }

    private record Reader<D extends Delta<D>>(CrdtType<?, D, ?> type, Codec codec, ClassesHeader classes)
            implements Deserializer<D> {

        @Override
        public @Nullable D deserialize(String topic, byte @Nullable [] bytes) {
            return decode(type, codec, topic, bytes);
        }

        @Override
        public @Nullable D deserialize(String topic, @Nullable Headers headers, byte @Nullable [] bytes) {
            try {
                if (headers != null && bytes != null) {
                    classes.check(headers);
                }
            } catch (CrdtException refusal) {
                throw unreadable(topic, refusal);
            }
            return deserialize(topic, bytes);
        }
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
            throw unreadable(topic, refusal);
        }
    }

    private static SerializationException unreadable(String topic, CrdtException refusal) {
        return new SerializationException("a value of " + topic + " cannot be read: " + refusal.getMessage(), refusal);
    }
}
