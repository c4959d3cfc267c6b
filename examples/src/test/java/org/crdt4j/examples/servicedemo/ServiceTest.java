// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import static org.crdt4j.examples.servicedemo.Fixtures.awaitEmpty;
import static org.crdt4j.examples.servicedemo.Fixtures.awaitEqual;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.examples.service.Event;
import org.crdt4j.examples.service.Inbox;
import org.crdt4j.examples.service.Outbox;
import org.crdt4j.examples.service.Service;
import org.crdt4j.examples.service.Settings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The consumer, the outbox and the stop of a single node. */
@Tag("slow")
@Timeout(300)
final class ServiceTest {

    @TempDir
    Path directory;

    private final Fixtures.SteppedClock clock = new Fixtures.SteppedClock();
    private final Instant now = clock.instant();
    private final MemoryQueue queue = new MemoryQueue();
    private Outbox outbox;

    @BeforeEach
    void openOutbox() throws SQLException {
        outbox = new Outbox(directory.resolve("outbox.db"));
    }

    @Test
    void refusedAndInvalidEvents_becomeDeadLetters_andTheConsumerGoesOn() throws Exception {
        List<Event> bad = List.of(
                new Event.Delivery("tea", "old", 1, now.minusSeconds(11)),
                new Event.Delivery("tea", "early", 2, now.plusSeconds(2)),
                new Event.Order("tea", "empty", 0, now));
        bad.forEach(queue::add);
        queue.add(new Event.Delivery("tea", "good", 4, now));
        try (Service service = start(queue)) {
            awaitEmpty(queue);
            assertEquals(4, service.shop().stock().available("tea"));
        }
        assertEquals(
                List.of(
                        new MemoryQueue.DeadLetter(bad.get(0), "TOO_LATE"),
                        new MemoryQueue.DeadLetter(bad.get(1), "TOO_FAR_AHEAD"),
                        new MemoryQueue.DeadLetter(bad.get(2), "units must be positive: 0")),
                queue.deadLetters());
    }

    @Test
    void anEventWhoseAcknowledgementFails_comesAgain_andCountsOnce() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        queue.add(new Event.Delivery("tea", "d-1", 4, now));
        try (Service service = start(beforeAcknowledging(() -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IOException("the broker is away");
            }
        }))) {
            awaitEmpty(queue);
            assertEquals(2, attempts.get());
            assertEquals(4, service.shop().stock().available("tea"));
        }
    }

    @Test
    void close_finishesThePresentEvent_andTheNextStartHasIt() throws Exception {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        queue.add(new Event.Delivery("tea", "d-1", 4, now));
        Service first = start(beforeAcknowledging(() -> {
            reached.complete(null);
            released.join();
        }));
        reached.join();
        Thread closing = new Thread(first::close);
        closing.start();
        awaitEqual(Thread.State.WAITING, closing::getState, "close waits");
        assertFalse(first.node().isClosed());
        released.complete(null);
        closing.join();

        assertTrue(queue.awaitEmpty(Duration.ZERO));
        try (Service second = start(queue)) {
            assertEquals(4, second.shop().stock().available("tea"));
        }
    }

    @Test
    void aBankThatConfirmsAfterTheTimeout_isRefunded() throws Exception {
        List<String> texts = new ArrayList<>();
        queue.add(new Event.Payment("p'); --", 4990, now));
        try (Service service = start(queue)) {
            awaitEmpty(queue);
            clock.advance(3_600);
            awaitEqual(List.of("p'); -- ($49.90) is rejected: timeout."), () -> sendTo(texts), "letters");
            queue.add(new Event.Answer("p'); --", "bank", true, now));
            awaitEqual(2, () -> sendTo(texts).size(), "letters");
            assertEquals("p'); -- ($49.90) is refunded.", texts.get(1));
            assertEquals(0, service.shop().payments().refused().tooLate());
        }
    }

    @Test
    void theOutbox_sendsAKeyOnce_andKeepsALetterWhoseMailerFails() throws Exception {
        outbox.add("b", "receipt", "first");
        outbox.add("a", "receipt", "second");
        outbox.add("b", "receipt", "repeated");
        assertThrows(
                IllegalStateException.class,
                () -> outbox.send(letter -> {
                    throw new IllegalStateException("the mail server is away");
                }));
        assertEquals(List.of("first", "second"), sendTo(new ArrayList<>()));
        openOutbox();
        outbox.add("a", "receipt", "repeated");
        assertEquals(List.of(), sendTo(new ArrayList<>()));
    }

    private List<String> sendTo(List<String> texts) throws SQLException {
        outbox.send(letter -> texts.add(letter.text()));
        return texts;
    }

    private Service start(Inbox inbox) {
        Settings settings =
                new Settings("only", List.of("only"), directory.resolve("only"), 0, List.of(), Fixtures.TIMES);
        return new Service(settings, inbox, outbox, clock);
    }

    private interface Hook {
        void run() throws IOException;
    }

    private Inbox beforeAcknowledging(Hook hook) {
        return wait -> queue.poll(wait).map(message -> new Inbox.Message() {
            @Override
            public Event event() {
                return message.event();
            }

            @Override
            public void acknowledge() throws IOException {
                hook.run();
                message.acknowledge();
            }

            @Override
            public void reject(String reason) throws IOException {
                message.reject(reason);
            }
        });
    }
}
