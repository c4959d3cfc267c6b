// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;

/** A real replica in a large {@link SimulatedCluster} that notifies the test of new changes. */
abstract class WatchedReplica implements Participant {
    private static final int SEEDS_OF_A_NODE = 3;
    private static final int JOIN_AT_ONCE = 10;

    final Replica replica;
    private final Participant participant;

    WatchedReplica(int port) {
        replica = Replica.builder("site-" + port).parts().id(ReplicaId.of(port)).open();
        participant = Participant.of(replica);
    }

    /** Starts {@code count} nodes, each with a few random seeds, and gives them a minute to settle. */
    static void start(SimulatedCluster<?> cluster, int count, RandomGenerator random) {
        for (int port = 1; port <= count; port++) {
            int[] seeds = new int[Math.min(SEEDS_OF_A_NODE, port - 1)];
            for (int i = 0; i < seeds.length; i++) {
                seeds[i] = 1 + random.nextInt(port - 1);
            }
            cluster.add(port, seeds);
            if (port % JOIN_AT_ONCE == 0) {
                cluster.run(Duration.ofMillis(100));
            }
        }
        cluster.run(Duration.ofSeconds(60));
    }

    /** Called when a new change has arrived. */
    abstract void grew();

    @Override
    public ReplicaId id() {
        return participant.id();
    }

    @Override
    public String name() {
        return participant.name();
    }

    @Override
    public byte[] digest() {
        return participant.digest();
    }

    @Override
    public Reaction receive(byte[] message) {
        Reaction reaction = participant.receive(message);
        if (reaction.grew()) {
            grew();
        }
        return reaction;
    }

    @Override
    public Subscription onPush(Consumer<byte[]> sink) {
        return participant.onPush(sink);
    }
}
