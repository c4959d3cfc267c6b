// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.events;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.replica.Replica;

/**
 * Measures the calls that look at all entries of an object, in turns with plain collections: the upkeep of a fleet, and the first read of a
 * feed. A figure is the processor time or the allocation of the calling thread, and the lowest of several turns.
 */
public final class UpkeepProbe {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final Lateness LATENESS = new Lateness(Duration.ofMinutes(1), Duration.ofSeconds(5));
    private static final Duration SILENCE = Duration.ofMinutes(1);
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(4);
    private static final Duration KEEP = Duration.ofDays(30);
    private static final int PAGE = 20;

    private record Event(String key, long value, Instant time) {}

    /** The lowest costs of one call so far. */
    private static final class Meter {
        private long nanos = Long.MAX_VALUE;
        private long bytes = Long.MAX_VALUE;

        void measure(Runnable call) {
            long allocated = THREADS.getCurrentThreadAllocatedBytes();
            long start = THREADS.getCurrentThreadCpuTime();
            call.run();
            nanos = Math.min(nanos, THREADS.getCurrentThreadCpuTime() - start);
            bytes = Math.min(bytes, THREADS.getCurrentThreadAllocatedBytes() - allocated);
        }
    }

    private final JsonArray entries = new JsonArray();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private UpkeepProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(50_000, 1_000_000)));
    }

    /** Measures a fleet, a feed, and a feed of a tenth of its size. */
    static JsonArray measure(int drivers, int posts) {
        UpkeepProbe probe = new UpkeepProbe();
        probe.upkeep(drivers, 12);
        probe.firstPage(posts / 10, 5);
        probe.firstPage(posts, 2);
        return probe.entries;
    }

    private Replica open(String name) {
        return Replica.builder(name).time((InstantSource) () -> now).open();
    }

    private void upkeep(int drivers, int turns) {
        Meter ours = new Meter();
        Meter floor = new Meter();
        Map<String, Event> plain = new ConcurrentHashMap<>();
        try (Replica replica = open("fleet")) {
            LatestValues<Long> positions = LatestValues.of(replica, "positions", LATENESS, SILENCE);
            for (int turn = 0; turn < turns; turn++) {
                now = now.plus(BETWEEN_REPORTS);
                for (int driver = 0; driver < drivers; driver++) {
                    Event position = new Event("driver-" + driver, turn, now);
                    positions.put(position.key(), position.value(), position.time());
                    plain.put(position.key(), position);
                }
                Instant oldest = now.minus(SILENCE);
                ours.measure(positions::upkeep);
                floor.measure(() -> plain.values().removeIf(last -> last.time().isBefore(oldest)));
            }
            check(positions.snapshot().size() == drivers && plain.size() == drivers, "the upkeep has dropped drivers");
        }
        add(Measure.FLEET_UPKEEP, Measure.FLEET_UPKEEP_GARBAGE, drivers, ours, floor);
    }

    /* Each turn reads a new replica that has just received all posts, as a node has after its start. */
    private void firstPage(int posts, int turns) {
        Meter ours = new Meter();
        Meter floor = new Meter();
        Map<String, Event> plain = new HashMap<>();
        try (Replica source = open("source")) {
            Feed<Long> written = Feed.of(source, "feed", LATENESS, KEEP);
            for (int number = 0; number < posts; number++) {
                now = now.plusMillis(1);
                Event post = new Event("post-" + number, number, now);
                written.post(post.key(), post.value(), post.time());
                plain.put(post.key(), post);
            }
            for (int turn = 0; turn < turns; turn++) {
                try (Replica started = open("started")) {
                    source.messagesSince(started.version()).forEachRemaining(started::receive);
                    ours.measure(() -> {
                        List<Feed.Post<Long>> page =
                                Feed.<Long>of(started, "feed", LATENESS, KEEP).newest(PAGE);
                        check(page.size() == PAGE && page.get(0).value() == posts - 1, "the page is wrong");
                    });
                }
                floor.measure(() -> {
                    List<Event> sorted = plain.values().stream()
                            .sorted(Comparator.comparing(Event::time).reversed())
                            .toList();
                    check(sorted.get(0).value() == posts - 1, "the order is wrong");
                });
            }
        }
        add(Measure.FEED_FIRST_PAGE, Measure.FEED_FIRST_PAGE_GARBAGE, posts, ours, floor);
    }

    private void add(Measure time, Measure garbage, int size, Meter ours, Meter floor) {
        entries.add(Results.time(time, size, "OURS", ours.nanos));
        entries.add(Results.time(time, size, "FLOOR", floor.nanos));
        entries.add(Results.entry(garbage, size, "OURS", ours.bytes));
    }

    private static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
