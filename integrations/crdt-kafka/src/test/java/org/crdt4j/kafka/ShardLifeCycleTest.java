// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Tag;

/** The life cycle of shards. */
@Tag("slow")
final class ShardLifeCycleTest extends LifeCycleContract {

    /* for each shard, a key that leads to it */
    private static final List<String> KEYS =
            IntStream.range(0, PARTS).mapToObj(ShardLifeCycleTest::keyOf).toList();

    private final String name = SharedBroker.name();

    private static String keyOf(int shard) {
        TopicLayout layout = SharedBroker.builder("any").shards(PARTS).layout();
        return IntStream.iterate(0, key -> key + 1)
                .mapToObj(Integer::toString)
                .filter(key -> layout.partitionOf(key) == shard)
                .findFirst()
                .orElseThrow();
    }

    @Override
    Pod open(Settings settings) {
        KafkaObjectsBuilder builder = SharedBroker.builder(name)
                .instance(settings.name())
                .shards(PARTS)
                .together(object -> KEYS.get(object.charAt(object.length() - 1) - '0'))
                .closeAfter(settings.idle())
                .replicas(settings.replicas());
        if (settings.memory() > 0) {
            builder.heap = 4 * settings.memory(); // the shards get a quarter of so small a heap
        }
        return new Instance(builder.open());
    }

    private record Instance(KafkaObjects objects) implements Pod {
        @Override
        public ReplicaObjects part(int number) {
            return objects;
        }

        @Override
        public void confirm(Consumer<ReplicaObjects> changes) {
            objects.confirm(() -> changes.accept(objects)).join();
        }

        @Override
        public int loadedParts() {
            return objects.stats().openShards();
        }

        @Override
        public int objectsInMemory() {
            return objects.shardStats().get(0).objects();
        }

        @Override
        public long snapshots() {
            return objects.stats().statesWritten();
        }

        @Override
        public void snapshot() throws Exception {
            objects.engine().stateWriter.write(0);
        }

        @Override
        public void failLoadsAfter(Runnable gate) {
            objects.engine().shards.beforeReading = shard -> {
                gate.run();
                throw new KafkaObjectsException(Reason.UNREACHABLE, "no broker answers");
            };
        }

        @Override
        public void kill() {
            objects.kill();
        }

        @Override
        public void close() {
            objects.close();
        }
    }
}
