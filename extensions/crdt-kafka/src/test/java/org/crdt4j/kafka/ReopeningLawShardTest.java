// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.crdt4j.failures.ReopeningLaw;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A shard keeps every write that has returned, whichever calls have failed. */
@Tag("long")
@Timeout(600)
final class ReopeningLawShardTest implements ReopeningLaw.Way {

    private final String name = SharedBroker.name();
    private final KafkaObjects peer = open("peer");
    private KafkaObjects objects = open("writer");

    static LongStream seeds() {
        return ReopeningLaw.seeds(6);
    }

    private KafkaObjects open(String instance) {
        KafkaObjects opened = SharedBroker.builder(name)
                .instance(instance)
                .codec(ReopeningLaw.CODEC)
                .shards(1)
                .writeStates(100, Duration.ofHours(1))
                .open();
        opened.counter("opened").increment();
        return opened;
    }

    @AfterEach
    void close() {
        objects.close();
        peer.close();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anyHistory_opensAgain(long seed) {
        ReopeningLaw.check(this, seed, 2, 80);
    }

    @Override
    public KafkaObjects objects() {
        return objects;
    }

    @Override
    public void transaction(Consumer<ReplicaObjects> changes) {
        objects.update("any", changes);
    }

    @Override
    public void listen(Runnable listener) {
        objects.onChange(0, "", change -> listener.run());
    }

    @Override
    public boolean recover() {
        objects.confirm(() -> objects.counter("failures").value()).join();
        objects.counter("failures").increment();
        return false;
    }

    @Override
    public void reopen() {
        objects.close();
        objects = open("writer");
    }

    @Override
    public KafkaObjects peer() {
        assertTrue(peer.awaitAsync(objects.version(), Duration.ofMinutes(2)).join());
        return peer;
    }
}
