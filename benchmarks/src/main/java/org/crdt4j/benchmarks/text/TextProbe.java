// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Runs the workloads of the text benchmarks in turn, and prints the best processor time of several rounds, which other work on the machine
 * affects little. The argument is the number of rounds.
 */
public final class TextProbe {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int WARM_UP = 6;

    private static Object last = "";

    private TextProbe() {}

    /**
     * Runs the program and prints a line per workload.
     *
     * @param arguments the number of rounds
     */
    public static void main(String[] arguments) throws IOException {
        int rounds = arguments.length == 0 ? 15 : Integer.parseInt(arguments[0]);
        RecordedSession paper = new RecordedSession();
        paper.read();
        LiveSessionBenchmark live = new LiveSessionBenchmark();
        live.read();
        TextBenchmark text = new TextBenchmark();
        Map<String, Work> works = new LinkedHashMap<>();
        works.put("gap buffer", new Work(() -> text.gapBuffer(paper)));
        works.put("typed, with a delta each", new Work(() -> text.type(paper)));
        works.put("typed, with an update of bytes each", new Work(() -> text.typeAndEncode(paper)));
        works.put("received as deltas", new Work(() -> text.follow(paper)));
        works.put("received as bytes", new Work(() -> text.decodeAndFollow(paper)));
        works.put("loaded from bytes", new Work(() -> text.load(paper)));
        works.put("two live replicas", new Work(live::type));
        measure(works, rounds);
        measure(Map.of("typed through a replica", new Work(() -> text.typeAtReplica(paper))), rounds);
        for (BranchBenchmark.Place place : BranchBenchmark.Place.values()) {
            BranchBenchmark branches = new BranchBenchmark();
            branches.shape = place;
            branches.write();
            measure(Map.of("branches, " + place, new Work(branches::begin, branches::merge)), rounds);
        }
        measureLarge(1_000_000, rounds);
        measureLarge(10_000_000, rounds);
        long bytes = paper.updates.stream().mapToLong(update -> update.length).sum();
        System.out.printf(
                "%.1f bytes an update, %d bytes saved%n", (double) bytes / paper.updates.size(), paper.saved.length);
    }

    /** A workload, and its preparation, which is not timed. */
    private record Work(Runnable prepare, Supplier<Object> timed) {

        Work(Supplier<Object> timed) {
            this(() -> {}, timed);
        }
    }

    private static void measureLarge(int size, int rounds) {
        LargeTextBenchmark large = new LargeTextBenchmark();
        large.size = size;
        large.write();
        Map<String, Work> works = new LinkedHashMap<>();
        works.put(size + " characters: gap buffer loaded", new Work(large::loadGapBuffer));
        works.put(size + " characters: loaded", new Work(large::load));
        works.put(size + " characters: pasted", new Work(large::begin, large::paste));
        measure(works, rounds);
    }

    private static void measure(Map<String, Work> works, int rounds) {
        Map<String, Long> best = new LinkedHashMap<>();
        for (int round = -WARM_UP; round < rounds; round++) {
            boolean counts = round >= 0;
            works.forEach((name, work) -> {
                work.prepare.run();
                long start = THREADS.getCurrentThreadCpuTime();
                last = work.timed.get();
                long time = THREADS.getCurrentThreadCpuTime() - start;
                if (counts) {
                    best.merge(name, time, Math::min);
                }
            });
        }
        best.forEach((name, time) -> System.out.printf("%-40s %10.2f ms%n", name, time / 1e6));
        if (last == null) {
            throw new IllegalStateException("nothing was done");
        }
    }
}
