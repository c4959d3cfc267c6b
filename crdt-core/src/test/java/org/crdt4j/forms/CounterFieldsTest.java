// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import java.util.Arrays;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.internal.LiveMaxima;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Kryo with the field format stores a counter as earlier releases did, whatever the number of its writers. */
final class CounterFieldsTest {

    private final Kryo kryo = OldKryoProgram.configured(CrdtSerializer.newKryoWithFieldFormat());

    @Test
    void table_hasTheFieldsThatEarlierReleasesHaveStored() {
        var fields = new FieldSerializer<>(kryo, LiveMaxima.class).getFields();

        assertEquals(
                List.of("highs", "lows", "snapshot", "values", "width"),
                Arrays.stream(fields).map(field -> field.getField().getName()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"references", "no references", "registered", "extended names", "given serializers"})
    void lastReleaseAndThisOne_readEachOthersCounters(String settings) {
        StoredCounters old = ReleasedVersion.last().start(StoredCounters.class, StoredCountersProgram.class);
        StoredCounters today = new StoredCountersProgram();
        String expected = old.read(settings, old.write(settings));

        assertEquals(expected, today.read(settings, old.write(settings)));
        assertEquals(expected, old.read(settings, today.write(settings)));
        assertEquals(expected, today.read(settings, today.write(settings)));
    }

    @Test
    void counter_isWrittenAndCopiedWithItsNewestWriters() {
        var versioned = VersionedCrdtSerializer.newKryoWithFieldFormat();
        versioned.setRegistrationRequired(false);
        versioned.setInstantiatorStrategy(
                new com.esotericsoftware.kryo.kryo5.objenesis.strategy.StdInstantiatorStrategy());
        PnCounter counter = new PnCounter(ReplicaId.of(1));
        for (long writers = 1; writers <= 100; writers++) {
            counter.join(new PnCounter(ReplicaId.of(1 + writers)).increment(1));
            Output out = new Output(256, -1);
            kryo.writeObject(out, counter);

            assertEquals(
                    writers,
                    kryo.readObject(new Input(out.toBytes()), PnCounter.class).value());
            assertEquals(writers, kryo.copy(counter).value());
            assertEquals(writers, versioned.copy(counter).value());
            var bytes = new com.esotericsoftware.kryo.kryo5.io.Output(256, -1);
            versioned.writeObject(bytes, counter);
            assertEquals(
                    counter,
                    versioned.readObject(
                            new com.esotericsoftware.kryo.kryo5.io.Input(bytes.toBytes()), PnCounter.class));
        }
    }
}
