// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.crdt4j.kafka.SimulatedTopic.Partition;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.ReplicatedOperations;

/** Readers of {@linkplain SimulatedTopic simulated topics} that count each record as 1, on virtual time. */
final class SimulatedReaders {

    private final List<TopicReader<OpPnCounter, OpPnCounter.Add>> open = new ArrayList<>();
    private long nanos;

    static void sell(Partition partition, int records) {
        for (int record = 0; record < records; record++) {
            partition.append("tea");
        }
    }

    TopicReader<OpPnCounter, OpPnCounter.Add> open(
            SimulatedTopic topic, ReplicatedOperations<OpPnCounter, OpPnCounter.Add, ?> object) {
        open(topic, SimulatedTopic.NAME, object);
        return open.get(open.size() - 1);
    }

    void open(SimulatedTopic topic, String log, ReplicatedOperations<OpPnCounter, OpPnCounter.Add, ?> object) {
        open.add(topic.reader(topic.new Member(), log, object, () -> nanos));
    }

    void closeAll() {
        open.forEach(TopicReader::close);
        open.clear();
    }

    /** Lets time pass in which no reader is polled. */
    void idle(int seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    /** Polls each reader once a second, and returns the reasons and messages of the exceptions. */
    String pollFor(int seconds) {
        Set<String> failures = new TreeSet<>();
        for (int second = 0; second < seconds; second++) {
            idle(1);
            for (TopicReader<OpPnCounter, OpPnCounter.Add> reader : open) {
                try {
                    reader.poll(Duration.ZERO, record -> counter -> counter.increment(1));
                } catch (KafkaObjectsException failure) {
                    failures.add(failure.reason() + ": " + failure.getMessage());
                }
            }
        }
        return String.join("; ", failures);
    }
}
