// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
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
}
