// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.crdt4j.kafka.SimulatedReaders.sell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.kafka.SimulatedTopic.Partition;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which topic a reader counts, and what its gaps cost. Each test names its objects differently, to find its log lines. */
final class ReaderTopicTest {

    private final SimulatedTopic topic = new SimulatedTopic(new Random(1), 0);
    private final Partition partition = topic.partitions.get(0);
    private final Replica replica = Replica.builder("shop").open();
    private final SimulatedReaders readers = new SimulatedReaders();

    private ReplicatedOperations<OpPnCounter, OpPnCounter.Add, ?> counter(String name) {
        return replica.operations(name, OpPnCounter.type());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sales", "sales in Europe"})
    void topicThatIsCreatedAgainUnderARunningReader_isRefusedBeforeItCounts_andANewNameCountsIt(String name) {
        var sold = counter("again " + name);
        sell(partition, 10);
        readers.open(topic, name, sold);
        readers.pollFor(21);
        topic.createAgain();
        sell(partition, 14);

        String refusal = readers.pollFor(300);

        assertTrue(refusal.startsWith("WRONG_TOPIC: the topic sales has the ID " + topic.id), refusal);
        assertTrue(refusal.contains("open(properties, \"sales\", newLogName, object)"), refusal);
        assertEquals(10L, sold.value());
        readers.closeAll();
        partition.committed = null; // a new group
        readers.open(topic, "second sales", sold);
        assertEquals("", readers.pollFor(60));
        assertEquals(24L, sold.value());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2, -1})
    void copyWithTheSameOffsets_isCountedFurtherByAllReaders_onceOneHasAcceptedIt(long bits) {
        Uuid original = topic.id;
        sell(partition, 10);
        readers.open(topic, counter("copied"));
        readers.pollFor(20);
        readers.closeAll();
        topic.id = new Uuid(2, bits);
        sell(partition, 5);
        var reader = readers.open(topic, counter("copied"));
        reader.acceptCopy(new Uuid(3, 3).toString());
        assertTrue(readers.pollFor(20).contains("acceptCopy(\"" + topic.id + "\")"));
        assertEquals(10L, counter("copied").value());

        reader.acceptCopy(topic.id.toString());
        assertEquals("", readers.pollFor(20));
        readers.closeAll();
        sell(partition, 1);
        readers.open(topic, counter("copied"));

        assertEquals("", readers.pollFor(20));
        assertEquals(16L, counter("copied").value());
        topic.id = original;
        assertTrue(readers.pollFor(20).startsWith("WRONG_TOPIC"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recordsWait_untilTheBrokersTellTheId(boolean isCreatedAgain) {
        var sold = counter("silent " + isCreatedAgain);
        sell(partition, 10);
        readers.open(topic, sold);
        readers.pollFor(21);
        topic.answersInTime = false;
        if (isCreatedAgain) {
            topic.createAgain();
        }
        sell(partition, 14);
        try (Logged log = new Logged("'" + sold.name() + "'")) {
            assertEquals("", readers.pollFor(50));
            assertEquals(10L, sold.value());
            assertEquals(1, log.lines().size(), log.lines()::toString);
        }

        topic.answersInTime = true;

        assertEquals(isCreatedAgain, readers.pollFor(30).startsWith("WRONG_TOPIC"));
        assertEquals(isCreatedAgain ? 10L : 24L, sold.value());
    }

    @Test
    void firstRecordsWaitToo_sinceTheirTopicCouldBeReplacedUnnoticed() {
        var sold = counter("silent at first");
        topic.answersInTime = false;
        sell(partition, 10);
        readers.open(topic, sold);
        assertEquals("", readers.pollFor(21));
        assertEquals(0L, sold.value());

        topic.answersInTime = true;

        assertEquals("", readers.pollFor(21));
        assertEquals(10L, sold.value());
    }

    @Test
    void brokersThatFallSilentWhileTheFirstRecordsAreCounted_leaveTheObjectWithTheirId() {
        var sold = counter("silent at once");
        sell(partition, 10);
        var reader = readers.open(topic, sold);
        for (int poll = 0; poll < 20 && sold.position(partition.source()) == 0; poll++) {
            reader.poll(Duration.ZERO, _ -> {
                topic.answersInTime = false;
                return OpPnCounter::increment;
            });
        }
        long counted = sold.position(partition.source());
        topic.createAgain();
        sell(partition, 14);
        topic.answersInTime = true;

        assertTrue(readers.pollFor(30).startsWith("WRONG_TOPIC"));
        assertEquals(counted, sold.value());
    }

    @Test
    void brokersWithoutIds_holdUpNoRecord() {
        var sold = counter("moved");
        sell(partition, 10);
        readers.open(topic, sold);
        readers.pollFor(21);
        topic.id = Uuid.ZERO_UUID;
        sell(partition, 4);

        assertEquals("", readers.pollFor(20));
        assertEquals(14L, sold.value());
    }

    @Test
    void emptyTopic_mayBeCreatedAgain() {
        try (Logged log = new Logged("'empty'")) {
            readers.open(topic, counter("empty"));
            readers.pollFor(3);
            topic.createAgain();
            sell(partition, 5);
            assertEquals("", readers.pollFor(60));
            assertEquals(5L, counter("empty").value());
            assertEquals(List.of(), log.lines());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoRegions_countIntoOneCounterUnderTwoNames_andAreRefusedUnderOne(boolean hasNames) {
        String name = "regions " + hasNames;
        SimulatedTopic abroad = new SimulatedTopic(new Random(2), 0);
        abroad.id = new Uuid(2, 2);
        Replica there = Replica.builder("there").open();
        sell(partition, 10);
        sell(abroad.partitions.get(0), 7);
        readers.open(topic, hasNames ? "sales in Europe" : "sales", counter(name));
        readers.open(abroad, hasNames ? "sales in Asia" : "sales", there.operations(name, OpPnCounter.type()));
        readers.pollFor(20);
        there.deltasSince(replica.version()).forEach(replica::receive);
        replica.deltasSince(there.version()).forEach(there::receive);
        assertEquals(!hasNames, readers.pollFor(1).contains("has counted another topic"));
        if (hasNames) {
            assertEquals(17L, counter(name).value());
            assertEquals(17L, there.operations(name, OpPnCounter.type()).value());
        }
    }

    @Test
    void abortedRecords_sendNoMoreBytesThanCountedOnes() {
        var sold = replica.operations("articles", OpCounterMap.<String>type());
        var reader = topic.reader(topic.new Member(), SimulatedTopic.NAME, sold, () -> 0);
        Runnable readAll = () -> {
            while (sold.position(partition.source()) < partition.end) {
                reader.poll(Duration.ZERO, record -> counts -> counts.increment("article " + record.offset()));
            }
        };
        sell(partition, 12_000);
        readAll.run();
        partition.end += 3_000;
        long aborted = bytesOf(readAll);
        sell(partition, 3_000);
        long counted = bytesOf(readAll);
        assertTrue(aborted <= counted, aborted + " bytes against " + counted);
        assertEquals(15_000, ((Map<?, ?>) sold.value()).size());
    }

    private long bytesOf(Runnable change) {
        VersionVector before = replica.version();
        change.run();
        return replica.deltasSince(before).stream()
                .mapToLong(message -> message.length)
                .sum();
    }
}
