// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;
import org.junit.jupiter.api.Test;

final class CrdtSerdesTest {

    private final Serde<Elements<Object>> serde = CrdtSerdes.of(GrowOnlySet.type());
    private final GrowOnlySet<Object> set =
            new GrowOnlySet<>(ReplicaContext.of(ReplicaId.of(1), new HybridClock(InstantSource.system())));

    @Test
    void deltasStatesAndNull_comeBack() {
        for (Elements<Object> each : List.of(set.add("tea"), set.add(7), set.state())) {
            assertEquals(
                    each,
                    serde.deserializer().deserialize("topic", serde.serializer().serialize("topic", each)));
        }
        assertNull(serde.deserializer().deserialize("topic", serde.serializer().serialize("topic", null)));
    }

    @Test
    void damageOtherTypesAndUnknownClasses_areSerializationExceptions() {
        byte[] bytes = serde.serializer().serialize("topic", set.add("tea"));
        assertThrows(
                SerializationException.class,
                () -> serde.deserializer().deserialize("topic", Arrays.copyOf(bytes, bytes.length - 1)));
        assertThrows(
                SerializationException.class,
                () -> CrdtSerdes.of(PnCounter.type()).deserializer().deserialize("topic", bytes));
        record Unregistered(int number) {}
        Elements<Object> delta = set.add(new Unregistered(1));
        assertThrows(SerializationException.class, () -> serde.serializer().serialize("topic", delta));
    }

    record Price(int net, int tax) {}

    record Swapped(int tax, int net) {}

    private static Serde<Elements<Object>> serdeOf(Codec.Builder classes) {
        return CrdtSerdes.of(GrowOnlySet.type(), classes.build());
    }

    @Test
    void conflictingClass_isRefusedForTheRecordsThatHaveIt() {
        Serializer<Elements<Object>> writer =
                serdeOf(Codec.builder().register(Price.class, 100)).serializer();
        Deserializer<Elements<Object>> wrong =
                serdeOf(Codec.builder().register(Swapped.class, 100)).deserializer();
        Deserializer<Elements<Object>> declared = serdeOf(
                        Codec.builder().register(Swapped.class, 100, ClassHistory.start("net", "tax")))
                .deserializer();
        Headers headers = new RecordHeaders();
        Elements<Object> prices = set.add(new Price(100, 19));

        byte[] bytes = writer.serialize("topic", headers, prices);

        assertArrayEquals(writer.serialize("topic", prices), bytes);
        assertThrows(SerializationException.class, () -> wrong.deserialize("topic", headers, bytes));
        assertThrows(SerializationException.class, () -> wrong.deserialize("topic", headers, ByteBuffer.wrap(bytes)));
        assertEquals(
                List.of(new Swapped(19, 100)),
                List.copyOf(declared.deserialize("topic", headers, bytes).all()));

        Elements<Object> tea = set.add("tea");
        assertEquals(tea, wrong.deserialize("topic", headers, writer.serialize("topic", headers, tea)));
        assertNull(headers.lastHeader(ClassesHeader.NAME));
    }

    @Test
    void recordThatWasSent_canBeSentAgain() {
        Serializer<Elements<Object>> writer =
                serdeOf(Codec.builder().register(Price.class, 100)).serializer();
        RecordHeaders headers = new RecordHeaders();
        Elements<Object> prices = set.add(new Price(100, 19));
        byte[] bytes = writer.serialize("topic", headers, prices);
        headers.setReadOnly();

        assertArrayEquals(bytes, writer.serialize("topic", headers, prices));
    }
}
