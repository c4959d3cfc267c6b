// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.op.EventWindow.State;
import org.junit.jupiter.api.Test;

/** The windows that 1.4.0 has stored still open. All bytes here are from that release. */
public final class EventWindowTest {

    private static final long NOON = 1_000_000;

    @Test
    void state_keepsItsBytes() {
        String stored = "0164808080a4e80302817781780300";
        State state = Codec.standard().decode(State.format(), HexFormat.of().parseHex(stored));
        assertEquals(new State(100, Map.of("x", NOON, "w", NOON - 3)), state);
        assertEquals(stored, HexFormat.of().formatHex(Codec.standard().encode(State.format(), state)));
        State none = new State(100, Map.of());
        assertEquals(
                none, Codec.standard().decode(State.format(), Codec.standard().encode(State.format(), none)));
    }

    @Test
    void stateOfJavaSerialization_opens() throws IOException, ClassNotFoundException {
        byte[] stored = HexFormat.of()
                .parseHex(
                        "aced00057372001c6f72672e63726474346a2e73657269616c2e53657269616c466f726d00000000000000010200025b0007"
                                + "6d6573736167657400025b425b000676616c7565737400135b4c6a6176612f6c616e672f4f626a6563743b787075720002"
                                + "5b42acf317f8060854e0020000787000000012013364808080a4e803020081770081780700757200135b4c6a6176612e6c"
                                + "616e672e4f626a6563743b90ce589f1073296c020000787000000000");
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(stored))) {
            assertEquals(new State(100, Map.of("x", NOON, "w", NOON - 7)), in.readObject());
        }
    }

    @Property
    void damagedBytes_areRefusedOrWhole(@ForAll long seed) {
        Random random = new Random(seed);
        byte[] message = Codec.standard().encode(State.format(), anyState(random));
        for (int change = 0; change < 20; change++) {
            byte[] damaged = message.clone();
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            try {
                State read = Codec.standard().decode(State.format(), damaged);
                assertEquals(
                        read,
                        Codec.standard().decode(State.format(), Codec.standard().encode(State.format(), read)));
            } catch (CrdtException refused) {
                assertFalse(refused.getMessage().isEmpty());
            }
        }
    }

    @Test
    void stateThatContradictsItself_isRefused() {
        for (long[] wrong : new long[][] {{100, 5, 5, 1}, {100, 5, 0, 101}, {100, 5, 0, 6}}) {
            byte[] message = Codec.standard().encode(rawState(wrong), new State(1, Map.of()));
            assertThrows(CorruptDataException.class, () -> Codec.standard().decode(State.format(), message));
        }
    }

    private static WireFormat<State> rawState(long[] parts) {
        return new WireFormat<>() {
            @Override
            public void write(State ignored, org.crdt4j.crdt.WireOutput out) {
                out.writeCount(parts[0]);
                out.writeTimestamp(org.crdt4j.causality.HybridTimestamp.of(parts[1], 0));
                out.writeSize(2);
                out.writeKey("a");
                out.writeKey("b");
                out.writeCount(parts[2]);
                out.writeCount(parts[3]);
            }

            @Override
            public State read(org.crdt4j.crdt.WireInput in) {
                throw new UnsupportedOperationException();
            }
        };
    }

    private static State anyState(Random random) {
        Map<Object, Long> ids = new HashMap<>();
        long end = NOON + random.nextInt(300);
        for (int count = random.nextInt(8); count > 0; count--) {
            ids.put("id" + random.nextInt(10), end - random.nextInt(101));
        }
        return new State(100, ids);
    }
}
