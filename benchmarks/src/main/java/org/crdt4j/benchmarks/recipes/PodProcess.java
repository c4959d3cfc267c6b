// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.recipes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.crdt4j.benchmarks.recipes.RecipesProbe.Contender;
import org.crdt4j.benchmarks.requests.JvmActivity;

/** One pod of {@link RecipesProbe}. It does each step when a line of its input asks for it, and ends with its input. */
public final class PodProcess {

    private final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));

    /* The clock of the rate limit counts from the start of the run, so that no run has to wait for a full minute. */
    private final AtomicLong startMillis = new AtomicLong();
    private final InstantSource windowClock =
            () -> Instant.ofEpochMilli(System.currentTimeMillis() - startMillis.get());

    private PodProcess() {}

    /** Runs the pod. Its arguments are the contender, its number, the extent, the name of the cluster, and the address of Redis or a seed. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        new PodProcess()
                .run(
                        Contender.valueOf(arguments[0]),
                        Integer.parseInt(arguments[1]),
                        Extent.parse(arguments[2]),
                        arguments[3],
                        List.of(arguments).subList(4, arguments.length));
    }

    private void run(Contender contender, int pod, Extent extent, String cluster, List<String> addresses)
            throws IOException, InterruptedException {
        JvmActivity activity = new JvmActivity();
        try (Jobs jobs = contender == Contender.REDIS
                ? new RedisJobs(addresses.get(0), windowClock, extent.window())
                : new RecipeJobs("pod-" + pod, cluster, addresses, windowClock, extent.window())) {
            Load load = new Load(jobs, extent, pod);
            answer(jobs.address());
            jobs.awaitPeers();
            load.fill();
            jobs.awaitPeers();
            startMillis.set(Long.parseLong(answer("filled")));
            long start =
                    System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(startMillis.get() - System.currentTimeMillis());
            new Thread(() -> restartAt(start + extent.warmUp().toNanos(), activity)).start();
            Map<Load.Call, Load.Times> times = load.run(start);
            answer("" + activity.longestPauseNanos());
            for (Load.Times call : times.values()) {
                for (Histogram histogram : call.all()) {
                    answer(encoded(histogram));
                }
            }
            System.gc();
            answer("" + ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
    }

    /* Prints the result of a step, and returns the line that asks for the next. */
    private String answer(String result) throws IOException {
        System.out.println(result);
        String line = input.readLine();
        if (line == null) {
            throw new IOException("the benchmark has ended before this pod");
        }
        return line;
    }

    private static void restartAt(long time, JvmActivity activity) {
        while (time - System.nanoTime() > 0) {
            LockSupport.parkNanos(time - System.nanoTime());
        }
        activity.restart();
    }

    private static String encoded(Histogram histogram) {
        ByteBuffer bytes = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        int length = histogram.encodeIntoByteBuffer(bytes);
        return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), length));
    }

    static Histogram decoded(String line) {
        return Histogram.decodeFromByteBuffer(
                ByteBuffer.wrap(Base64.getDecoder().decode(line)), 0);
    }
}
