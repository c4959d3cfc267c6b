// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's client may give these answers, although a healthy broker never causes them. */
final class ClientAnswersTest {

    private static final TopicPartition CHANGES = new TopicPartition("shop.changes", 0);
    private static final TopicPartition STATES = new TopicPartition("shop.states", 0);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");

    @Test
    void acknowledgementWithoutAnOffset_isAFailure() {
        assertEquals(7, Clients.offsetOf(new RecordMetadata(STATES, 5, 2, 0, 0, 0)));
        assertThrows(KafkaObjectsException.class, () -> Clients.offsetOf(new RecordMetadata(STATES, -1, 2, 0, 0, 0)));
    }

    @Test
    void producerThatCannotBeInitialized_isClosed() {
        MockProducer<byte[], byte[]> producer = new MockProducer<>();
        producer.initTransactionException = new TimeoutException();
        assertThrows(KafkaObjectsException.class, () -> Clients.initialized(producer));
        assertTrue(producer.closed());
    }

    @ParameterizedTest
    @CsvSource({"9, -1", "15, 15", "25, 20"})
    void truncation_isToldFromDeletion_evenIfTheLogHasGrownAgain(long asked, long expected) {
        consumer.updateBeginningOffsets(Map.of(CHANGES, 10L));
        consumer.updateEndOffsets(Map.of(CHANGES, 20L));
        assertEquals(
                expected,
                LogReader.truncationOffset(consumer, CHANGES, new OffsetOutOfRangeException(Map.of(CHANGES, asked))));
    }

    @Test
    void pausedPartition_keepsNoPositionThatCouldBeTruncated() {
        consumer.assign(List.of(STATES, CHANGES));
        consumer.seek(CHANGES, 50);
        consumer.updateBeginningOffsets(Map.of(STATES, 0L, CHANGES, 0L));
        consumer.updateEndOffsets(Map.of(STATES, 0L));
        new LogReader(consumer, KafkaObjects.builder("shop", new Properties()).layout(), 0).newestMarker();
        assertEquals(0, consumer.position(CHANGES));
    }

    @Test
    void onlyASlowTransaction_getsMoreTime_upToALimit() {
        long hour = TimeUnit.HOURS.toNanos(1);
        assertEquals(TransactionTime.FIRST, TransactionTime.FIRST.afterFailure(1_000));
        assertEquals(40_000, TransactionTime.FIRST.afterFailure(hour).millis());
        assertEquals(TransactionTime.LONGEST, TransactionTime.LONGEST.afterFailure(hour));
    }
}
