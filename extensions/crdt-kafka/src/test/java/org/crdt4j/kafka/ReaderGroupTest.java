// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.crdt4j.kafka.SimulatedReaders.sell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.crdt4j.kafka.SimulatedTopic.Partition;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.junit.jupiter.api.Test;

/** When a reader joins its group, and what it does about others in that group. Each test names its objects differently, to find its log lines. */
final class ReaderGroupTest {

    private static final String SHARED = "WRONG_TOPIC: another consumer or object reads sales in the group tills";

    private final SimulatedTopic topic = new SimulatedTopic(new Random(1), 0, 0);
    private final Partition first = topic.partitions.get(0);
    private final Replica replica = Replica.builder("shop").open();
    private final SimulatedReaders readers = new SimulatedReaders();

    private ReplicatedOperations<OpPnCounter, OpPnCounter.Add, ?> counter(String name) {
        return replica.operations(name, OpPnCounter.type());
    }

    private void assertRefused(int seconds) {
        String failures = readers.pollFor(seconds);
        assertTrue(failures.startsWith(SHARED) && failures.contains("a group.id of their own"), failures);
    }

    @Test
    void secondObject_isRefused() {
        topic.partitions.forEach(each -> sell(each, 20));
        readers.open(topic, counter("orders"));
        assertEquals("", readers.pollFor(600));
        readers.open(topic, counter("units"));
        topic.partitions.forEach(each -> sell(each, 20));
        assertRefused(20);
    }

    @Test
    void secondNameOfTheLog_isRefused() {
        readers.open(topic, counter("twice"));
        readers.open(topic, "sales in Europe", counter("twice"));
        readers.pollFor(5);
        topic.partitions.forEach(each -> sell(each, 20));
        assertRefused(20);
    }

    @Test
    void consumerThatCommitsOnlyAfterAnHour_isRefused() {
        readers.open(topic, counter("quiet"));
        assertEquals("", readers.pollFor(3_600));
        first.committed = new OffsetAndMetadata(1);
        assertRefused(3);
        assertEquals("", readers.pollFor(10));
    }

    @Test
    void runningConsumer_isRefused_alsoByAReaderThatIsSeldomPolled() {
        readers.open(topic, counter("seldom"));
        readers.pollFor(5);
        readers.idle(60);
        first.committed = new OffsetAndMetadata(1);
        assertEquals("", readers.pollFor(1), "this may be a reset while the reader has lost its membership");
        readers.idle(60);
        first.committed = new OffsetAndMetadata(2);
        assertRefused(1);
    }

    @Test
    void offsetsThatWereReset_stay_andTheLogSaysHowToEndTheLag() {
        var sold = counter("reset");
        sell(first, 10);
        readers.open(topic, sold);
        readers.pollFor(20);
        readers.closeAll();
        topic.partitions.forEach(each -> each.committed = new OffsetAndMetadata(0));
        sell(first, 5);
        try (Logged log = new Logged("in 'reset'")) {
            readers.open(topic, sold);
            assertEquals("", readers.pollFor(120));
            readers.closeAll();
            assertEquals(15L, sold.value());
            assertEquals(new OffsetAndMetadata(0), first.committed);
            assertEquals(1, log.lines().size());
            assertTrue(
                    log.lines().get(0).endsWith("--delete-offsets --group tills --topic sales"), log.lines()::toString);

            topic.partitions.forEach(each -> each.committed = null);
            sell(first, 1);
            readers.open(topic, sold);
            assertEquals("", readers.pollFor(20));
            assertEquals(16L, sold.value());
            assertEquals(16, first.committed.offset());
            assertEquals(1, log.lines().size());
        }
    }

    @Test
    void renamedObject_takesOverTheGroupOfTheStoppedOne() {
        topic.partitions.forEach(each -> sell(each, 10));
        readers.open(topic, counter("before"));
        readers.pollFor(20);
        readers.closeAll();
        sell(first, 1);
        readers.open(topic, counter("after"));
        readers.open(topic, counter("after"));
        assertEquals("", readers.pollFor(60));
        assertEquals(21L, counter("after").value());
        assertEquals(11, first.committed.offset());
    }

    @Test
    void silentCoordinator_doesNotStopTheCount() {
        readers.open(topic, counter("silent"));
        readers.pollFor(5);
        topic.delay = () -> {
            throw new TimeoutException();
        };
        sell(first, 10);
        assertEquals("", readers.pollFor(60));
        assertEquals(10L, counter("silent").value());
        topic.delay = () -> {
            throw new KafkaException("Topic does not exist");
        };
        assertEquals("", readers.pollFor(60));
    }

    @Test
    void nodeWithoutData_choosesNoStart_andSaysOnceThatItWaits() {
        var earlier = Replica.builder("earlier").open();
        sell(first, 10);
        readers.open(topic, earlier.operations("joining", OpPnCounter.type()));
        readers.pollFor(20);
        readers.closeAll();
        first.first = 10;
        first.committed = null; // the group has expired
        sell(first, 2);

        AtomicBoolean hasData = new AtomicBoolean();
        replica.parts().succession().hasDataWhen(hasData::get);
        readers.open(topic, counter("joining"));
        try (Logged log = new Logged("'joining' counts nothing")) {
            assertEquals("", readers.pollFor(5));
            assertEquals(List.of(), log.lines());
            assertEquals("", readers.pollFor(300));
            assertEquals(1, log.lines().size());
        }
        assertNull(first.committed);
        earlier.deltasSince(replica.version()).forEach(replica::receive);
        hasData.set(true);
        assertEquals("", readers.pollFor(20));
        assertEquals(12L, counter("joining").value());
    }

    @Test
    void secondStart_isReportedOnce_whenTheObjectsMeet() {
        var earlier = Replica.builder("earlier").open();
        sell(first, 10);
        readers.open(topic, earlier.operations("started twice", OpPnCounter.type()));
        readers.pollFor(20);
        readers.closeAll();
        first.first = 10;
        first.committed = null; // the group has expired
        sell(first, 2);
        readers.open(topic, counter("started twice")); // before its node is started
        assertEquals("", readers.pollFor(20));

        earlier.deltasSince(replica.version()).forEach(replica::receive);

        String report = readers.pollFor(1);
        assertTrue(report.startsWith("DATA_MISSING") && report.contains("at the offsets 0 and 10"), report);
        sell(first, 1);
        assertEquals("", readers.pollFor(20));
        assertEquals(13, counter("started twice").position(first.source()));
    }

    @Test
    void recordsThatExpireWithTheGroup_areMissed_althoughNothingWasCountedYet() {
        readers.open(topic, counter("idle"));
        readers.pollFor(5);
        readers.closeAll();
        sell(first, 10);
        first.first = 10;
        first.committed = null;

        readers.open(topic, counter("idle"));

        assertTrue(readers.pollFor(60).contains("Kafka has deleted the records before 10"));
    }

    @Test
    void nodeThatStartsAfterTheFirstPoll_leavesThePartitionsToOthersWhileItWaits() {
        readers.open(topic, counter("late"));
        readers.pollFor(1);
        replica.parts().succession().hasDataWhen(() -> false);
        readers.pollFor(1);
        assertEquals(0, topic.members());
    }
}
