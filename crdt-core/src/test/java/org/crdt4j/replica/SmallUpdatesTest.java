// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.junit.jupiter.api.Test;

/** The shortcuts of small updates and their pushes change no result. */
class SmallUpdatesTest {

    /** A value with a faulty {@code equals}, which is asked because the class has no fields to compare. */
    static final class Touchy {

        @Override
        public boolean equals(Object other) {
            if (other instanceof String) {
                throw new UnsupportedOperationException("compared with a text");
            }
            return other instanceof Touchy;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    private static final Codec CODEC =
            Codec.builder().register(Touchy.class, 100).build();

    private final Replica eu = replica("eu", 1).codec(CODEC).open();
    private final Replica us = replica("us", 2).codec(CODEC).open();

    private static ReplicaBuilder replica(String name, long id) {
        return Replica.builder(name).id(ReplicaId.of(id)).time(() -> Instant.ofEpochMilli(1_000));
    }

    @Test
    void handle_ofADroppedObject_changesTheNewOne() {
        Replica quick = replica("quick", 3).retention(Duration.ZERO).open();
        ReplicatedSet<String> kept = quick.set("x");
        kept.add("a");
        kept.delete();
        quick.digest();
        quick.set("x").add("b");
        kept.add("c");
        assertEquals(Set.of("b", "c"), quick.set("x").snapshot());
        Talk.among(quick, us);
        assertEquals(Set.of("b", "c"), us.set("x").snapshot());
    }

    @Test
    void handle_whoseFirstUpdateChangedNothing_changesTheObjectOfAPeer() {
        ReplicatedSet<String> kept = eu.set("x");
        kept.remove("a");
        eu.receive(Talk.push(us, replica -> replica.set("x").add("b")));
        kept.add("c");
        assertEquals(Set.of("b", "c"), kept.snapshot());
    }

    @Test
    void mutatorThatFailsAfterItsChange_stillSendsIt() {
        ReplicatedRegister<Object> register = eu.register("x");
        us.receive(Talk.push(eu, replica -> register.assign(new Touchy())));
        register.onChange(change -> {});
        us.receive(Talk.push(
                eu, replica -> assertThrows(UnsupportedOperationException.class, () -> register.assign("text"))));
        assertEquals(Optional.of("text"), register.value());
        assertEquals(Optional.of("text"), us.register("x").value());
        assertEquals(eu.version(), us.version());
    }

    @Test
    void incrementThatOverflows_isNoEvent() {
        eu.counter("x").increment(Long.MAX_VALUE);
        VersionVector before = eu.version();
        assertThrows(ArithmeticException.class, () -> eu.counter("x").increment());
        assertEquals(before, eu.version());
        assertEquals(Long.MAX_VALUE, eu.counter("x").value());
    }

    @Test
    void pushFromTheFuture_isKept_ifItsValueIsUnknown() {
        Replica ahead = replica("ahead", 3)
                .codec(CODEC)
                .time(() -> Instant.ofEpochSecond(86_400))
                .open();
        Replica plain = replica("plain", 4).open();
        byte[] push = Talk.push(ahead, replica -> replica.register("x").assign(new Touchy()));
        plain.receive(push);
        assertEquals(ahead.version(), plain.version());
    }
}
