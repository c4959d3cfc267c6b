// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.store.RemovalLog;
import org.junit.jupiter.api.Test;

/** What a peer has missed costs bytes for each change, however large the changed objects are. */
class LaggingPeerTest {

    private static final int MISSED = 600; // more than are sent again one by one

    private final List<Replica> replicas = List.of(replica(1), replica(2), replica(3));
    private final SplittableRandom random = new SplittableRandom(1);

    private static Replica replica(long id) {
        return Replica.builder("replica" + id).id(ReplicaId.of(id)).open();
    }

    /* what the other lacks, as rows; returns the bytes */
    private static long bring(Replica from, Replica to) {
        long bytes = 0;
        for (byte[] message : from.deltasSince(to.version())) {
            bytes += message.length;
            to.receive(message);
        }
        return bytes;
    }

    private long missedAdds(int from) {
        for (int element = from; element < from + MISSED; element++) {
            replicas.get(0).<Integer>set("tags").add(element);
        }
        return bring(replicas.get(0), replicas.get(1));
    }

    @Test
    void bytesOfARow_dependOnTheChangesAlone() {
        missedAdds(0);
        replicas.get(0).<Integer>set("tags").remove(1);
        long few = missedAdds(MISSED);
        for (int element = 2 * MISSED; element < 30 * MISSED; element++) {
            replicas.get(element % 2).<Integer>set("tags").add(element);
            if (element % 3 == 0) {
                replicas.get(element % 2).<Integer>set("tags").remove(element - 1);
            }
        }
        bring(replicas.get(0), replicas.get(1));
        bring(replicas.get(1), replicas.get(0));
        long many = missedAdds(30 * MISSED);
        assertTrue(many < 2 * few, few + " bytes at first, " + many + " when the set was 15 times as large");
    }

    @Test
    void removalsOverSeveralHops_reachAllPeers_howeverOldTheirState() {
        List<String> outcomes = new ArrayList<>();
        for (int round = 0; round < 60; round++) {
            for (int change = 0; change < 50; change++) {
                Replica author = replicas.get(random.nextInt(3));
                int element = random.nextInt(400);
                if (random.nextInt(3) == 0) {
                    author.<Integer>set("tags").remove(element);
                    author.<Integer, Integer>map("stock").remove(element);
                } else {
                    author.<Integer>set("tags").add(element);
                    author.<Integer, Integer>map("stock").put(element, change);
                }
            }
            int to = random.nextInt(3);
            bring(replicas.get((to + 1 + random.nextInt(2)) % 3), replicas.get(to));
        }
        for (int round = 0; round < 2; round++) {
            for (int from = 0; from < 3; from++) {
                bring(replicas.get(from), replicas.get((from + 1) % 3));
            }
        }
        for (Replica replica : replicas) {
            Invariants.check(replica);
            outcomes.add(new TreeSet<>(replica.<Integer>set("tags").elements()) + " "
                    + replica.<Integer, Integer>map("stock").snapshot());
            assertEquals(replicas.get(0).version(), replica.version());
        }
        assertEquals(outcomes.get(0), outcomes.get(1));
        assertEquals(outcomes.get(0), outcomes.get(2));
    }

    @Test
    void valuesThatPutsHaveReplaced_areRemovedByARow() {
        Replica writer = replicas.get(0);
        Replica peer = replicas.get(1);
        for (int key = 0; key < 4 * MISSED; key++) {
            replicas.get(key % 2).<Integer, String>map("stock").put(key, "old");
        }
        bring(peer, writer);
        bring(writer, peer); // the writer logs its removals from here on
        for (int key = 0; key < MISSED; key++) {
            writer.<Integer, String>map("stock").put(key, "new");
        }
        writer.messagesSince(peer.version()).forEachRemaining(peer::receive);
        writer.onPush(peer::receive);
        for (int key = 0; key < MISSED; key++) {
            writer.<Integer, String>map("stock").remove(key);
        }
        assertEquals(3 * MISSED, peer.map("stock").snapshot().size());
        assertEquals(writer.map("stock").snapshot(), peer.map("stock").snapshot());
    }

    @Test
    void logThatIsFull_isOfNoUseForThoseWhoAreFurtherBehind() {
        ReplicaId maker = ReplicaId.of(7);
        var nothing = VersionVector.empty();
        RemovalLog log = new RemovalLog(nothing);
        for (int event = 2; event <= RemovalLog.MAX_REMOVALS + 2; event++) {
            log.add(maker, event, CausalContext.of(maker, event - 1));
        }
        assertFalse(log.isCompleteFor(nothing));
        var later = VersionVector.of(maker, RemovalLog.MAX_REMOVALS);
        assertTrue(log.isCompleteFor(later));
        assertEquals(2, log.removedAfter(later).size());
    }
}
