// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

    @Override
    @Test
    @Tag("long")
    void snapshot_ofAQuietPart_lacksWhatIsForgotten() throws Exception {
        super.snapshot_ofAQuietPart_lacksWhatIsForgotten();
    }

    @Override
    @Test
    @Tag("long")
    void unloaded_whileFormsAreOpen_losesNoChangeInPlace() {
        super.unloaded_whileFormsAreOpen_losesNoChangeInPlace();
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Scan(byte[] pixels) {}

    @Test
    void arraysThatWereRead_countAgainstOpenBytes_andAreFreedBeforeAShardIsClosed() {
        byte[] pixels = new byte[200_000];
        new Random(1).nextBytes(pixels);
        try (KafkaObjects objects =
                SharedBroker.builder(name).shards(1).openBytes(500_000).open()) {
            objects.document("first").write(new Scan(pixels.clone()));
            Scan first = objects.document("first").read(Scan.class);
            Shards shards = objects.engine().shards;
            shards.trim();
            assertSame(first, objects.document("first").read(Scan.class));

            objects.document("second").write(new Scan(pixels));
            assertArrayEquals(pixels, objects.document("second").read(Scan.class).pixels);
            shards.trim();

            assertEquals(0, shards.all().get(0).footprint.twinBytes());
            assertEquals(first, objects.document("first").read(Scan.class));
            assertEquals(1, shards.opened.get());
        }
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
