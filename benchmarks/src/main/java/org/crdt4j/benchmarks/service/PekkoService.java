// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.service;

import java.time.Duration;
import java.util.function.IntUnaryOperator;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWRegister;
import org.apache.pekko.cluster.ddata.LWWRegisterKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.pattern.Patterns;
import org.crdt4j.benchmarks.pekko.LoopbackSystem;

/**
 * The replicator of one node of Pekko. A thread asks that actor with local consistency, and waits for its answer. Each key is an
 * {@code LWWRegister} of its own, because a put into one {@code LWWMap} of all keys takes many times as long.
 */
final class PekkoService implements Service {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ActorSystem system = LoopbackSystem.start("service");
    private final ActorRef replicator = DistributedData.get(system).replicator();
    private final SelfUniqueAddress self = DistributedData.get(system).selfUniqueAddress();

    @Override
    public IntUnaryOperator prepare(String operation, String[] keys) {
        Cluster.get(system).join(Cluster.get(system).selfAddress());
        for (String key : keys) {
            put(key);
        }
        return switch (operation) {
            case "get" -> index -> get(keys[index]);
            case "put" -> index -> put(keys[index]);
            default -> throw new IllegalArgumentException("this contender has no operation " + operation);
        };
    }

    private int get(String key) {
        Key<LWWRegister<String>> entry = LWWRegisterKey.create(key);
        var answer = (Replicator.GetSuccess<?>) ask(new Replicator.Get<>(entry, Replicator.readLocal()));
        return answer.get(entry).getValue().length();
    }

    private int put(String key) {
        Object answer = ask(new Replicator.Update<LWWRegister<String>>(
                LWWRegisterKey.create(key),
                LWWRegister.create(self, key),
                Replicator.writeLocal(),
                register -> register.withValue(self, key)));
        if (!(answer instanceof Replicator.UpdateSuccess<?>)) {
            throw new IllegalStateException("an update has failed: " + answer);
        }
        return 1;
    }

    private Object ask(Object message) {
        return Patterns.ask(replicator, message, TIMEOUT).toCompletableFuture().join();
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
