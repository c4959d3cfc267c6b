// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.crdt4j.codec.Codec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message whose join fails at any point leaves a storage that opens, even if a snapshot is made before the message comes again. */
final class InterruptedJoinTest {

    private int callsLeft;

    private final class Key {
        final int number;

        Key(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(Object other) {
            if (--callsLeft == 0) {
                throw new UnsupportedOperationException("on purpose");
            }
            return other instanceof Key key && key.number == number;
        }

        @Override
        public int hashCode() {
            return number % 3;
        }
    }

    private final Codec codec = Codec.builder()
            .register(Key.class, 100, key -> key.number, (Integer number) -> new Key(number))
            .build();

    private Replica open(Storage storage) {
        return Replica.builder("any").codec(codec).storage(storage).open();
    }

    private List<Key> keysFrom(int first) {
        return List.of(new Key(first), new Key(first + 1), new Key(first + 2));
    }

    @ParameterizedTest(name = "as a push: {0}")
    @ValueSource(booleans = {true, false})
    void storageOpens_andGetsTheChangeAgain(boolean isPushed) {
        int stops = 0;
        for (int call = 1; call < 20; call++) {
            InMemoryStorage storage = new InMemoryStorage();
            Replica us = open(Storage.none());
            byte[] push = Talk.push(us, peer -> peer.set("keys").addAll(keysFrom(3)));
            try (Replica eu = open(storage)) {
                eu.set("keys").addAll(keysFrom(0));
                List<byte[]> messages = isPushed ? List.of(push) : us.deltasSince(eu.version());
                callsLeft = call;
                try {
                    messages.forEach(eu::receive);
                } catch (RuntimeException failure) {
                    assertTrue(callsLeft <= 0, failure::toString);
                }
                callsLeft = 0;
                if (eu.storageFailure().isPresent()) {
                    stops++;
                } else {
                    eu.checkpoint();
                }
            }
            try (Replica eu = open(storage)) {
                Talk.among(eu, us);
                assertEquals(6, eu.set("keys").size(), "call " + call);
                assertEquals(us.set("keys").snapshot(), eu.set("keys").snapshot(), "call " + call);
            }
        }
        assertTrue(stops > 0, "no join was interrupted halfway");
    }
}
