// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.crdt4j.examples.service.Event;
import org.crdt4j.examples.service.Inbox;

/** Takes the place of a broker for one consumer. The first event comes again until it is acknowledged or rejected. Thread-safe. */
final class MemoryQueue implements Inbox {

    private static final Logger LOGGER = System.getLogger(MemoryQueue.class.getName());

    private final Deque<Event> events = new ArrayDeque<>();
    private final List<DeadLetter> deadLetters = new ArrayList<>();

    record DeadLetter(Event event, String reason) {}

    synchronized void add(Event event) {
        events.add(event);
        notifyAll();
    }

    synchronized List<DeadLetter> deadLetters() {
        return List.copyOf(deadLetters);
    }

    /** Returns whether the consumer has finished all events within a time. */
    boolean awaitEmpty(Duration wait) throws InterruptedException {
        return await(events::isEmpty, wait);
    }

    @Override
    public synchronized Optional<Message> poll(Duration wait) throws InterruptedException {
        return await(() -> !events.isEmpty(), wait) ? Optional.of(new First(events.getFirst())) : Optional.empty();
    }

    private synchronized boolean await(BooleanSupplier condition, Duration wait) throws InterruptedException {
        long end = System.nanoTime() + wait.toNanos();
        while (!condition.getAsBoolean() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return condition.getAsBoolean();
    }

    private synchronized void removeFirst(Optional<DeadLetter> deadLetter) {
        deadLetter.ifPresent(deadLetters::add);
        events.removeFirst();
        notifyAll();
    }

    private final class First implements Message {
        private final Event event;

        First(Event event) {
            this.event = event;
        }

        @Override
        public Event event() {
            return event;
        }

        @Override
        public void acknowledge() {
            removeFirst(Optional.empty());
        }

        @Override
        public void reject(String reason) {
            LOGGER.log(
                    Level.WARNING,
                    "a dead letter ({0}): {1}",
                    reason,
                    event.getClass().getSimpleName());
            removeFirst(Optional.of(new DeadLetter(event, reason)));
        }
    }
}
