// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** Two clients bring the same lost events to a server, and one of them has only the state in which they were removed again. */
final class UploadAfterRestoreTest {

    private static Replica open(int id) {
        return Replica.builder("r" + id)
                .parts()
                .id(ReplicaId.of(id))
                .recentEventBytes(0)
                .open();
    }

    @Test
    void theRemovalsArriveAlthoughTheEventsAreSkipped() {
        for (int annsId : List.of(1, 3)) {
            try (Replica ann = open(annsId);
                    Replica bob = open(2);
                    Replica server = open(4)) {
                bob.<String>set("set").add("x");
                bob.text("text").append("ab");
                bob.deltasSince(VersionVector.empty()).forEach(ann::receive);
                ann.set("set").remove("x");
                ann.text("text").delete(0, 1);

                List<byte[]> anns = ReplicaHost.of(ann).sending().upload(VersionVector.empty(), 1 << 16);
                List<byte[]> bobs = ReplicaHost.of(bob).sending().upload(VersionVector.empty(), 1 << 16);
                ReplicaHost.of(server).serving().receiveWhole(bobs, any -> true);
                ReplicaHost.of(server).serving().receiveWhole(anns, any -> true);

                assertEquals(Set.of(), server.set("set").elements());
                assertEquals("b", server.text("text").toString());
            }
        }
    }
}
