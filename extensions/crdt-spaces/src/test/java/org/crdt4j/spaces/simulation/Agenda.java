// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;

/** Virtual time, and all that is due in it. */
final class Agenda implements InstantSource {

    private record Event(long millis, long number, Runnable task) {}

    private final long seed;
    private final Queue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::millis).thenComparingLong(Event::number));
    private long start = System.currentTimeMillis();
    private long now;
    private long count;

    Agenda(long seed) {
        this.seed = seed;
    }

    /** Returns a generator that depends on the time and on who asks, and not on the order in which the product walks its hash tables. */
    SplittableRandom random(String who) {
        return new SplittableRandom(seed + 31 * now + ((long) who.hashCode() << 32));
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(start + now);
    }

    long now() {
        return now;
    }

    /** Sets all clocks forward, as if nothing had happened for a time. */
    void skip(Duration time) {
        start += time.toMillis();
    }

    void after(long millis, Runnable task) {
        events.add(new Event(now + millis, count++, task));
    }

    /** Runs a task after a few milliseconds, and occasionally much later. */
    void soon(String who, Runnable task) {
        SplittableRandom random = random(who);
        after(1 + random.nextInt(random.nextInt(20) == 0 ? 400 : 8), task);
    }

    void pass(long millis, Runnable afterEach) {
        long end = now + millis;
        afterEach.run();
        while (!events.isEmpty() && events.element().millis <= end) {
            Event next = events.remove();
            now = next.millis;
            next.task.run();
            afterEach.run();
        }
        now = end;
    }

    /** Runs tasks in order, each after a delay. */
    final class Lane implements Executor {

        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private final String name;

        Lane(String name) {
            this.name = name;
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
            soon(name, () -> tasks.remove().run());
        }
    }
}
