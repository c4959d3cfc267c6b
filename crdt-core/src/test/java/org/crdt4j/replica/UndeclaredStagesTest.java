// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.register.Stages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica lists stage registers before it has a handle of their kind. */
final class UndeclaredStagesTest {
    private static final Stages STAGES = Stages.builder()
            .path("new", "paid", "disputed")
            .path("new", "cancelled", "disputed")
            .build();

    private final InMemoryStorage storage = new InMemoryStorage();
    private final Replica writer = Replica.builder("eu").storage(storage).open();
    private final Replica peer = Replica.builder("us").open();

    private static ReplicatedStageRegister order(Replica replica) {
        return replica.stageRegister("order/1", "order", STAGES);
    }

    private static void assertListed(Replica replica, Object value) {
        assertEquals(Set.of("order/1"), replica.names());
        assertEquals(List.of("order/1"), replica.names("order/").toList());
        assertEquals(Optional.of(value), replica.plainValue("order/1"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void register_isListedAfterEachRestart(boolean fromSnapshot) {
        order(writer).advance("paid");
        Replica replica = writer;
        for (int start = 0; start < 2; start++) {
            if (fromSnapshot) {
                replica.checkpoint();
            }
            replica.close();
            replica = Replica.builder("eu").storage(storage).open();
            assertListed(replica, "paid");
        }
        assertEquals("paid", order(replica).stage());
    }

    @Test
    void register_isListedAtAPeerAndAtItsPeer() {
        writer.update(tx -> tx.stageRegister("order/1", "order", STAGES).advance("paid"));
        Replica third = Replica.builder("asia").open();
        Talk.among(writer, peer);
        Talk.among(peer, third);
        assertListed(peer, "paid");
        assertListed(third, "paid");
    }

    @Test
    void severalAdvances_areJoinedOnlyWhenTheirOrderIsKnown() {
        writer.onPush(peer::receive);
        order(writer).advance("paid");
        order(writer).advance("cancelled");
        assertListedWithoutAValue(peer, "[cancelled, paid]");
        order(peer);
        assertListed(peer, "disputed");
    }

    @Test
    void pastStageOfOneWriter_isNotShownAfterARestart() {
        order(writer).advance("paid");
        order(writer).advance("disputed");
        writer.close();
        Replica restarted = Replica.builder("eu").storage(storage).open();
        assertListedWithoutAValue(restarted, "[disputed, paid]");
        order(restarted);
        assertListed(restarted, "disputed");
    }

    private static void assertListedWithoutAValue(Replica replica, String stages) {
        assertEquals(Set.of("order/1"), replica.names());
        String message = assertThrows(IncompatibleTypeException.class, () -> replica.plainValue("order/1"))
                .getMessage();
        assertTrue(message.contains(stages) && message.contains("call stageRegister first"), message);
    }

    @Test
    void registerInAStageThatThisVersionLacks_isNotListed() {
        peer.stageRegister(
                "order/2", "order", Stages.builder().path("new", "paid").build());
        order(writer).advance("cancelled");
        Talk.among(writer, peer);
        assertEquals(Set.of(), peer.names());
        assertThrows(IncompatibleTypeException.class, () -> peer.plainValue("order/1"));
    }
}
