// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.LongStream;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After an expiry beside a change, every release copies the dots of a key's concurrent writers to consecutive numbers. */
final class KeyRoleTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void consecutiveDots_areOrdinaryUpdates(int writers) {
        DotSet copies = DotSet.of(LongStream.rangeClosed(1, writers)
                .mapToObj(counter -> new Dot(ReplicaId.of(1), counter))
                .toArray(Dot[]::new));

        for (KeyRole role : KeyRole.values()) {
            assertEquals(role == KeyRole.WRITTEN, role.isIn(new KeyedStore<>(copies, DotSet.empty())), role::name);
        }
    }
}
