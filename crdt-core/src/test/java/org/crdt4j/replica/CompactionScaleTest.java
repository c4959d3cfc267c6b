// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.message.Member;
import org.crdt4j.replica.message.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What it costs a replica to learn what all others have, while some of them keep writing. Each talks to five others, as nodes do. */
@Tag("long")
final class CompactionScaleTest {

    private static final long SEED = 39;
    private static final int PEERS = 5;
    private static final int WRITERS = 3;

    private final Random random = new Random(SEED);
    private final CompactingCluster cluster = new CompactingCluster();
    private final List<Replica> replicas = new ArrayList<>();
    private long bytes;
    private byte[] latest = {};

    @ParameterizedTest
    @ValueSource(ints = {3, 30, 300})
    void traffic_andTheVersionsKept_doNotGrowWithTheCluster(int size) {
        for (int number = 0; number < size; number++) {
            replicas.add(cluster.builder("node").id(ReplicaId.random(random)).open());
        }
        int[] offsets = random.ints(PEERS, 1, size).toArray();
        for (Replica writer : replicas.subList(0, WRITERS)) {
            writer.onPush(push -> replicas.forEach(replica -> replica.receive(push)));
        }
        Duration step = Duration.ofMillis(400L * size + 3_000);
        for (int round = 0; round < 8; round++) {
            round(step, offsets); // they get to know each other
        }
        Replica first = replicas.get(0);
        for (int key = 0; key < 20; key++) {
            first.map("map").remove(key);
        }
        first.compaction().watermark("map", cluster.now().plusMillis(1));
        long withTombstone = CompactingCluster.bytes(first, "map");

        bytes = 0;
        int rounds = 0;
        for (; rounds < 8 || CompactingCluster.bytes(first, "map") == withTombstone; rounds++) {
            assertTrue(rounds < 100, "nothing is compacted, seed " + SEED);
            round(step, offsets);
        }
        Duration time = step.multipliedBy(rounds);
        long perSecond = bytes / size / time.toSeconds();
        long versions = ((Message.Progress) Talk.decode(latest))
                .members().stream().map(Member::has).distinct().count();
        System.out.println(size + " replicas, seed " + SEED + ": " + perSecond + " bytes per second each, " + versions
                + " versions in a report of " + latest.length + " bytes, compacted within " + time);
        assertTrue(perSecond <= 70 && versions <= 20);
    }

    private void round(Duration step, int[] offsets) {
        cluster.advance(step);
        replicas.subList(0, WRITERS).forEach(writer -> writer.counter("busy").increment());
        for (int number = 0; number < replicas.size(); number++) {
            Replica replica = replicas.get(number);
            Replica peer = replicas.get((number + offsets[random.nextInt(PEERS)]) % replicas.size());
            replica.compaction().report().ifPresent(report -> {
                latest = Talk.replies(peer, report).get(0);
                replica.receive(latest);
                bytes += report.length + latest.length;
            });
        }
        replicas.get(0).parts().tick();
    }
}
