// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.PNCounter;
import org.apache.pekko.cluster.ddata.PNCounterKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.pattern.Patterns;
import org.crdt4j.benchmarks.pekko.LoopbackSystem;

/** Pekko Distributed Data over Artery's TCP, with default settings. Its {@code WriteTo(2)} counts the writer's own node. */
final class PekkoConfirmedWrites implements ConfirmedWrites {

    private final List<ActorSystem> systems = new ArrayList<>();
    private final List<Key<PNCounter>> keys = IntStream.range(0, WRITERS)
            .mapToObj(writer -> PNCounterKey.create("orders-" + writer))
            .toList();
    private final Replicator.WriteConsistency toTwo = new Replicator.WriteTo(2, TIMEOUT);
    private final ActorRef replicator;
    private final SelfUniqueAddress self;

    PekkoConfirmedWrites() throws IOException {
        for (int number = 0; number < NODES; number++) {
            ActorSystem system = LoopbackSystem.start("confirmed-writes");
            systems.add(system);
            Cluster.get(system).join(Cluster.get(systems.get(0)).selfAddress());
        }
        replicator = DistributedData.get(systems.get(0)).replicator();
        self = DistributedData.get(systems.get(0)).selfUniqueAddress();
        long end = System.nanoTime() + 2 * TIMEOUT.toNanos();
        while (!systems.stream().allMatch(PekkoConfirmedWrites::knowsAll)) {
            if (System.nanoTime() - end > 0) {
                close();
                throw new IOException("the nodes of Pekko did not find each other");
            }
            Clock.awaitTime(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    private static boolean knowsAll(ActorSystem system) {
        return ask(DistributedData.get(system).replicator(), Replicator.getReplicaCount())
                        instanceof Replicator.ReplicaCount count
                && count.n() == NODES;
    }

    private static Object ask(ActorRef actor, Object message) {
        return Patterns.ask(actor, message, TIMEOUT).toCompletableFuture().join();
    }

    @Override
    public void write(int writer) throws IOException {
        Object answer = ask(
                replicator,
                new Replicator.Update<PNCounter>(
                        keys.get(writer), PNCounter.create(), toTwo, counter -> counter.increment(self, 1L)));
        if (!(answer instanceof Replicator.UpdateSuccess<?>)) {
            throw new IOException("an update has failed: " + answer);
        }
    }

    @Override
    public void close() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(
                system -> system.getWhenTerminated().toCompletableFuture().join());
    }
}
