// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last release takes the changes of a member that returns after a provisional retirement. */
@Tag("slow")
@Tag("thresholds")
final class AbsenceBesideAReleaseTest {

    private static void send(byte[] message, Replica today, AnyReplica old) {
        for (byte[] reply : old.receive(message)) {
            today.receive(reply).replies().forEachRemaining(next -> send(next, today, old));
        }
    }

    private static void talk(Replica today, AnyReplica old) {
        send(today.digest(), today, old);
        today.receive(old.digest()).replies().forEachRemaining(next -> send(next, today, old));
    }

    @Test
    void oldReplica_hasTheSameVersions_andGetsTheChangesOfAMemberThatReturns() {
        AnyReplica old = ReleasedVersion.last().start(AnyReplica.class, ReplicaProgram.class);
        old.open(1);
        old.increment("sold", 1);
        Replica keeper =
                AnyRelease.withId(Replica.builder("keeper"), ReplicaId.of(2)).open();
        Replica pod = AnyRelease.withId(Replica.builder("pod"), ReplicaId.of(3)).open();
        List<byte[]> pushes = new ArrayList<>();
        pod.onPush(pushes::add);
        pod.counter("sold").increment(10);
        keeper.receive(pushes.remove(0));
        keeper.parts().succession().retireAbsent(pod.id());
        talk(keeper, old);
        assertEquals("11", old.counter("sold"));
        assertFalse(old.version().contains("3="), old::version);

        talk(pod, old); // it learns of its retirement through the release
        pod.counter("sold").increment(100);
        pod.counter("sold").increment(1_000);
        old.receive(pushes.get(0));
        talk(pod, old);
        talk(keeper, old);
        assertEquals("1111", old.counter("sold"));
        assertEquals(1111, keeper.counter("sold").value());
        assertEquals(ReplicaId.of(3), pod.id());
        assertEquals(pod.version(), keeper.version());
        assertEquals(0, keeper.stats().divergences() + pod.stats().divergences());
    }
}
