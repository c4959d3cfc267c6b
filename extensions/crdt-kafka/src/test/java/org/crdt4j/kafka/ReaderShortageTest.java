// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.crdt4j.kafka.Faults.Step;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader counts each record once, although errors interrupt it and break its consumer. */
final class ReaderShortageTest {

    private final long seed = Long.getLong("crdt4j.seed", 1);
    private final Random random = new Random(seed);
    private final SimulatedTopic topic = new SimulatedTopic(random, 700, 0);
    private final Replica replica = Replica.builder("shop").open();
    private final ReplicatedOperations<OpPnCounter, OpPnCounter.Add, ?> sold =
            replica.operations("sold", OpPnCounter.type());
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger consumers = new AtomicInteger();

    private TopicReader<OpPnCounter, OpPnCounter.Add> open() {
        return topic.reader(
                () -> {
                    topic.delay.run();
                    consumers.incrementAndGet();
                    return topic.new Member();
                },
                SimulatedTopic.NAME,
                sold,
                nanos::get);
    }

    private void poll(TopicReader<OpPnCounter, OpPnCounter.Add> reader, Runnable forEachRecord) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        reader.poll(Duration.ZERO, record -> {
            forEachRecord.run();
            return counter -> counter.increment(1);
        });
    }

    private long count() {
        return sold.read(OpPnCounter::value);
    }

    @Test
    void lackOfHeapAtAnyStep_losesNoRecord_andCountsNoneTwice() {
        System.out.println("-Dcrdt4j.seed=" + seed);
        TopicReader<OpPnCounter, OpPnCounter.Add> reader = open();
        Runnable shortage = () -> {
            if (random.nextInt(12) == 0) {
                throw new OutOfMemoryError("planted");
            }
        };
        topic.delay = shortage;
        topic.afterFetch = shortage;
        for (int round = 0; round < 300; round++) {
            topic.partitions.forEach(partition -> SimulatedReaders.sell(partition, 2));
            try {
                poll(reader, shortage);
            } catch (OutOfMemoryError planted) { // the application polls again
            }
        }
        topic.delay = () -> {};
        topic.afterFetch = () -> {};
        for (int round = 0; round < 300; round++) {
            poll(reader, () -> {});
        }

        assertEquals(1_200, count());
        assertTrue(consumers.get() > 10);
        assertEquals(1, topic.members());
        assertEquals(Optional.empty(), reader.threadFailure());
    }

    @Test
    void errorOfTheFunction_causesNoRebalance_butOneOfTheConsumerIsReported() {
        TopicReader<OpPnCounter, OpPnCounter.Add> reader = open();
        SimulatedReaders.sell(topic.partitions.get(0), 1);
        poll(reader, () -> {});
        assertThrows(
                StackOverflowError.class,
                () -> poll(reader, () -> {
                    throw new StackOverflowError();
                }));
        poll(reader, () -> {});
        assertEquals(List.of(1L, 1, Optional.empty()), List.of(count(), consumers.get(), reader.threadFailure()));

        topic.afterFetch = () -> {
            throw new NoClassDefFoundError("planted");
        };
        assertThrows(NoClassDefFoundError.class, () -> poll(reader, () -> {}));
        assertEquals(
                Optional.of("polling failed with java.lang.NoClassDefFoundError: planted"), reader.threadFailure());
    }

    @Test
    void failedAuthenticationThatEndsTheHeartbeats_isThrown_andBlamesNoHeap() throws Exception {
        var guarded = replica.operations("guarded", OpPnCounter.type());
        var reader = topic.reader(() -> topic.new Member(), SimulatedTopic.NAME, guarded, nanos::get);
        Semaphore end = new Semaphore(0);
        Thread heartbeats =
                new Thread(end::acquireUninterruptibly, ClientThread.OF_HEARTBEATS + " | " + topic.threadSuffix);
        heartbeats.start();
        poll(reader, () -> {}); // it joins the group
        poll(reader, () -> {}); // it moves to the first offsets
        end.release();
        heartbeats.join();
        topic.afterFetch = () -> {
            topic.afterFetch = () -> {};
            throw new SaslAuthenticationException("the password has expired");
        };
        SimulatedReaders.sell(topic.partitions.get(0), 1);

        try (Logged log = new Logged("the reader of sales for 'guarded'")) {
            assertThrows(SaslAuthenticationException.class, () -> poll(reader, () -> {}));
            assertEquals(List.of(), log.lines());
        }
        for (int round = 0; round < 20; round++) {
            poll(reader, () -> {});
        }
        assertEquals(1L, guarded.value());
    }

    @Test
    @Tag("long")
    void kafkasOwnConsumer_isReplaced_afterAnErrorInItsPoll_andAfterTheEndOfItsHeartbeats() throws Exception {
        String name = SharedBroker.name() + "-sales";
        Properties kafka = Faults.propertiesOf(name);
        kafka.put("group.id", name);
        try (Clients clients = SharedBroker.clients();
                Admin admin = clients.admin();
                Producer<byte[], byte[]> till = clients.producer()) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
            try (var reader = TopicReader.open(kafka, name, sold)) {
                Faults.arm(name, Step.FETCHED);
                clients.write(till, new ProducerRecord<>(name, 0, null, new byte[1]));
                assertThrows(OutOfMemoryError.class, () -> readUpTo(reader, 1));
                readUpTo(reader, 1);

                for (Thread heartbeats : heartbeatsOf(name)) {
                    heartbeats.interrupt();
                    heartbeats.join();
                }
                clients.write(till, new ProducerRecord<>(name, 0, null, new byte[1]));
                readUpTo(reader, 2);

                assertEquals(1, heartbeatsOf(name).size());
                assertEquals(Optional.empty(), reader.threadFailure());
            }
        }
    }

    private void readUpTo(TopicReader<OpPnCounter, OpPnCounter.Add> reader, long expected) {
        Await.equal(expected, () -> {
            reader.poll(Duration.ofMillis(50), record -> counter -> counter.increment(1));
            return count();
        });
    }

    private static List<Thread> heartbeatsOf(String group) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("kafka-coordinator-heartbeat-thread | " + group))
                .toList();
    }
}
