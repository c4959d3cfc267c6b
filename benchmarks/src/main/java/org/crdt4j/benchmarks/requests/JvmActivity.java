// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import com.google.gson.JsonArray;
import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;
import org.crdt4j.benchmarks.report.Results;

/** Counts what the whole JVM does during a phase, and what can therefore delay a request: collections, allocation and compilation. */
public final class JvmActivity {

    private record Counts(long collections, long bytes, long compilerMillis, long processorNanos) {
        static Counts now() {
            return new Counts(
                    ManagementFactory.getGarbageCollectorMXBeans().stream()
                            .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                            .sum(),
                    allocatedBytes(),
                    ManagementFactory.getCompilationMXBean().getTotalCompilationTime(),
                    ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime());
        }
    }

    private final AtomicLong pauseMillis = new AtomicLong();
    private final AtomicLong longestMillis = new AtomicLong();
    private Counts start = Counts.now();

    /** Starts to count. That loads many classes, so create it before the warm-up. */
    public JvmActivity() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            // ZGC also reports its whole cycles, during which the application keeps running.
            if (!collector.getName().endsWith("Cycles")) {
                ((NotificationEmitter) collector)
                        .addNotificationListener((event, unused) -> collected(event), null, null);
            }
        }
    }

    private void collected(Notification event) {
        if (event.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
            var collection = GarbageCollectionNotificationInfo.from((CompositeData) event.getUserData());
            long millis = collection.getGcInfo().getDuration();
            pauseMillis.addAndGet(millis);
            longestMillis.accumulateAndGet(millis, Math::max);
        }
    }

    /** Forgets what has happened so far. */
    public void restart() {
        start = Counts.now();
        pauseMillis.set(0);
        longestMillis.set(0);
    }

    /** {@return the longest pause of a garbage collection since the start or the restart} */
    public long longestPauseNanos() {
        return nanos(longestMillis.get());
    }

    /** Returns the figures since the start or the restart, in the format of {@link Results}. */
    JsonArray figures(String contender) {
        Counts end = Counts.now();
        JsonArray figures = new JsonArray();
        figures.add(Results.count("quiet-collections", 0, contender, end.collections - start.collections));
        figures.add(Results.time("quiet-pauses", 0, contender, nanos(pauseMillis.get())));
        figures.add(Results.time("quiet-longest-pause", 0, contender, longestPauseNanos()));
        figures.add(Results.entry("quiet-garbage", 0, contender, end.bytes - start.bytes));
        figures.add(Results.time("quiet-compiler", 0, contender, nanos(end.compilerMillis - start.compilerMillis)));
        figures.add(Results.time("quiet-processor", 0, contender, end.processorNanos - start.processorNanos));
        return figures;
    }

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /* This number includes the threads that have ended. */
    private static long allocatedBytes() {
        return ManagementFactory.getPlatformMXBean(ThreadMXBean.class).getTotalThreadAllocatedBytes();
    }
}
