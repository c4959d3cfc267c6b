// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.LWWMapKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.pattern.Patterns;
import org.crdt4j.benchmarks.pekko.LoopbackSystem;
import org.jspecify.annotations.Nullable;

/**
 * Nodes of Pekko Distributed Data, with local reads and writes. The entries are spread over many {@code LWWMap}s, since the state of each has
 * to fit into one message. A node that returns is empty.
 */
final class PekkoNodes implements Nodes {
    private static final int MAPS = 1_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Map<Integer, ActorSystem> systems = new HashMap<>();

    @Override
    public void start(int node) {
        systems.put(node, LoopbackSystem.start("requests"));
        Cluster.get(system(node)).join(Cluster.get(system(0)).selfAddress());
    }

    private ActorSystem system(int node) {
        return Objects.requireNonNull(systems.get(node));
    }

    @Override
    public void stop(int node) {
        ActorSystem system = Objects.requireNonNull(systems.remove(node));
        system.terminate(); // the node leaves the cluster first
        system.getWhenTerminated().toCompletableFuture().join();
    }

    @Override
    public Requests object(int node) {
        DistributedData data = DistributedData.get(system(node));
        return new Maps(data.replicator(), data.selfUniqueAddress());
    }

    private record Maps(ActorRef replicator, SelfUniqueAddress self) implements Requests {

        private static Key<LWWMap<String, String>> mapOf(String key) {
            return LWWMapKey.create("map-" + Math.floorMod(key.hashCode(), MAPS));
        }

        @Override
        public void write(String key, String value) {
            update(mapOf(key), map -> map.put(self, key, value));
        }

        @Override
        public void writeAll(Map<String, String> entries) {
            entries.keySet().stream()
                    .collect(Collectors.groupingBy(Maps::mapOf))
                    .forEach((name, keys) -> update(name, map -> {
                        LWWMap<String, String> changed = map;
                        for (String key : keys) {
                            changed = changed.put(self, key, entries.get(key));
                        }
                        return changed;
                    }));
        }

        private void update(Key<LWWMap<String, String>> map, UnaryOperator<LWWMap<String, String>> change) {
            Object answer = ask(new Replicator.Update<LWWMap<String, String>>(
                    map, LWWMap.create(), Replicator.writeLocal(), change));
            if (!(answer instanceof Replicator.UpdateSuccess<?>)) {
                throw new IllegalStateException("an update has failed: " + answer);
            }
        }

        @Override
        public @Nullable Object read(String key) {
            Key<LWWMap<String, String>> map = mapOf(key);
            if (ask(new Replicator.Get<>(map, Replicator.readLocal())) instanceof Replicator.GetSuccess<?> found) {
                var value = found.get(map).get(key);
                return value.isDefined() ? value.get() : null;
            }
            return null;
        }

        private Object ask(Object message) {
            return Patterns.ask(replicator, message, TIMEOUT)
                    .toCompletableFuture()
                    .join();
        }
    }

    @Override
    public void close() {
        List.copyOf(systems.keySet()).forEach(this::stop);
    }
}
