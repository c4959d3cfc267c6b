// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.scale;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWRegister;
import org.apache.pekko.cluster.ddata.LWWRegisterKey;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.ORSetKey;
import org.apache.pekko.cluster.ddata.PNCounter;
import org.apache.pekko.cluster.ddata.PNCounterKey;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.pattern.Patterns;
import org.crdt4j.benchmarks.pekko.LoopbackSystem;

/**
 * The same objects in the replicator of one node. It is an actor, so all requests of a batch are sent before waiting for the first answer.
 */
final class PekkoObjects implements Named {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int BATCH = 500;

    private final ActorSystem system;
    private final ActorRef replicator;
    private final SelfUniqueAddress node;
    private long updates;

    PekkoObjects(int size) {
        system = LoopbackSystem.start("objects");
        DistributedData data = DistributedData.get(system);
        replicator = data.replicator();
        node = data.selfUniqueAddress();
        for (int first = 0; first < size; first += BATCH) {
            int[] batch = new int[Math.min(BATCH, size - first)];
            for (int i = 0; i < batch.length; i++) {
                batch[i] = first + i;
            }
            update(batch);
        }
    }

    @Override
    public void update(int[] objects) {
        List<CompletionStage<Object>> answers = new ArrayList<>();
        for (int object : objects) {
            answers.add(Patterns.ask(replicator, update(object), TIMEOUT));
        }
        for (CompletionStage<Object> answer : answers) {
            if (!(joined(answer) instanceof Replicator.UpdateSuccess<?>)) {
                throw new IllegalStateException("an update failed");
            }
        }
    }

    private Replicator.Update<?> update(int object) {
        String name = Named.name(object);
        String value = "value" + ++updates;
        return switch (object % 3) {
            case 0 ->
                new Replicator.Update<LWWRegister<String>>(
                        LWWRegisterKey.create(name),
                        LWWRegister.create(node, value),
                        Replicator.writeLocal(),
                        register -> register.withValueOf(value, node, LWWRegister.defaultClock()));
            case 1 ->
                new Replicator.Update<PNCounter>(
                        PNCounterKey.create(name),
                        PNCounter.create(),
                        Replicator.writeLocal(),
                        counter -> counter.increment(node, 1L));
            default ->
                new Replicator.Update<ORSet<String>>(
                        ORSetKey.create(name), ORSet.create(), Replicator.writeLocal(), this::added);
        };
    }

    private ORSet<String> added(ORSet<String> set) {
        return set.isEmpty()
                ? set.add(node, ELEMENTS[0]).add(node, ELEMENTS[1]).add(node, ELEMENTS[2])
                : set.add(node, ELEMENTS[1]);
    }

    @Override
    public long read(int[] objects) {
        List<CompletionStage<Object>> answers = new ArrayList<>();
        for (int object : objects) {
            answers.add(Patterns.ask(replicator, new Replicator.Get<>(key(object), Replicator.readLocal()), TIMEOUT));
        }
        long sum = 0;
        for (CompletionStage<Object> answer : answers) {
            ReplicatedData data = (ReplicatedData) ((Replicator.GetSuccess<?>) joined(answer)).dataValue();
            sum += data instanceof PNCounter counter
                    ? counter.getValue().longValueExact()
                    : data instanceof ORSet<?> set && !set.getElements().contains(ELEMENTS[1]) ? 0 : 1;
        }
        return sum;
    }

    private static Key<? extends ReplicatedData> key(int object) {
        String name = Named.name(object);
        return switch (object % 3) {
            case 0 -> LWWRegisterKey.create(name);
            case 1 -> PNCounterKey.create(name);
            default -> ORSetKey.create(name);
        };
    }

    private static Object joined(CompletionStage<Object> answer) {
        CompletableFuture<Object> future = answer.toCompletableFuture();
        return future.join();
    }

    @Override
    public void close() {
        Patterns.gracefulStop(replicator, TIMEOUT).toCompletableFuture().join();
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
