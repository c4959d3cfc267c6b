// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.examples.console.Progress;
import org.crdt4j.testkit.proxy.FrameFaults;
import org.jspecify.annotations.Nullable;

/**
 * Conducts sites that share their changes by a broker or a database through recorded events. A site is killed while it takes events. A broker is stopped after 35 % of the
 * events and started again after 70 %; the sites go on meanwhile.
 */
public final class BrokerRun {

    private static final int SLICES = 100;
    private static final int KILL_AT = 20;

    /**
     * A broker that can be stopped.
     *
     * @param stop stops it
     * @param start starts it again, with all that it had
     */
    public record Broker(Runnable stop, Runnable start) {}

    private final FleetJob job;
    private final Fleet fleet;
    private final @Nullable Broker broker;
    private final Story story;
    private final Progress progress;
    private final Map<String, Integer> delivered = new LinkedHashMap<>();
    private int slices;
    private @Nullable String killed;

    BrokerRun(FleetJob job, Fleet fleet, @Nullable Broker broker, Story story, Progress progress) {
        this.job = job;
        this.fleet = fleet;
        this.broker = broker;
        this.story = story;
        this.progress = progress;
        fleet.labels().forEach(label -> delivered.put(label, 0));
    }

    RunResult run(List<Arrival> arrivals) throws IOException {
        long start = System.nanoTime();
        progress.phase("opening");
        story.open(fleet);
        fleet.converge();
        int stopAt = FleetRun.cutFrom(arrivals.size());
        int startAt = FleetRun.cutTo(arrivals.size());
        feed(arrivals, 0, stopAt, "running");
        RunResult.Cut cut = null;
        Broker stopped = broker;
        if (stopped != null) {
            fleet.askAll("cut", List.of());
            stopped.stop().run();
            feed(arrivals, stopAt, startAt, "running, broker stopped");
            story.beforeHealing(fleet);
            cut = new RunResult.Cut(
                    arrivals.get(stopAt - 1).time(),
                    arrivals.get(startAt - 1).time(),
                    startAt - stopAt,
                    restart(stopped));
        } else {
            feed(arrivals, stopAt, startAt, "running");
        }
        feed(arrivals, startAt, arrivals.size(), "running");
        progress.phase("settling");
        Duration settled = fleet.converge();
        story.close(fleet);
        fleet.converge();
        Map<String, Long> bytes = fleet.bytesSent();
        progress.phase("writing");
        fleet.write();
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        return new RunResult(delivered, took, cut, killed, settled, bytes, FrameFaults.Counts.NONE, List.of());
    }

    private Duration restart(Broker stopped) throws IOException {
        progress.phase("starting the broker");
        stopped.start().run();
        long start = System.nanoTime();
        fleet.heal();
        fleet.converge();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private void feed(List<Arrival> arrivals, int from, int to, String phase) throws IOException {
        progress.phase(phase);
        int step = Math.max(1, arrivals.size() / SLICES);
        for (int start = from; start < to; start += step) {
            int end = Math.min(to, start + step);
            List<Arrival> slice = arrivals.subList(start, end);
            if (slices++ == KILL_AT) {
                String site = slice.get(0).site();
                fleet.deliverAndKill(slice, site, job.starter(), job.directory(site));
                killed = site;
            } else {
                fleet.deliver(slice);
            }
            slice.forEach(arrival -> delivered.merge(arrival.site(), 1, Integer::sum));
            progress.done(end, arrivals.size());
            story.after(fleet, end, slice.get(slice.size() - 1).time());
        }
    }
}
