// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.requests.Requests.Round;
import org.crdt4j.benchmarks.subject.Elements;

/**
 * Measures the delays of requests at two of three nodes: while the cluster is quiet, while the third node returns, and while a fourth joins.
 * Each contender has one object and a process of its own. The size of a figure names its phase, by the number of entries of the map that
 * the starting node lacks.
 */
public final class RequestsProbe {
    private static final int ENTRIES = 90_000;

    enum Contender {
        OURS,
        /** This library with a table of cases instead of the map. */
        CASES,
        /** Plain Java, which has no peers and so only the quiet phase. */
        FLOOR,
        PEKKO,
        HAZELCAST;

        Nodes nodes() {
            return switch (this) {
                case OURS -> new OurNodes(OurNodes::map);
                case CASES -> new OurNodes(Payments::new);
                case FLOOR -> new PlainNodes();
                case PEKKO -> new PekkoNodes();
                case HAZELCAST -> new HazelcastNodes();
            };
        }
    }

    /**
     * How much is measured.
     *
     * @param entries the size of the map; the table has half as many cases
     * @param warmUp the time before the quiet phase, whose requests do not count
     * @param quiet the length of the quiet phase
     * @param start the length of each phase in which a node starts
     */
    record Extent(int entries, Duration warmUp, Duration quiet, Duration start) {}

    private final SplittableRandom random = new SplittableRandom(1);
    private final JsonArray figures = new JsonArray();
    private final Contender contender;
    private final Nodes nodes;

    /* The requests use one half of the keys, and the other half shows when a node has caught up. */
    private final List<String> requested;
    private final List<String> others;

    private RequestsProbe(Contender contender, Nodes nodes, List<String> keys) {
        this.contender = contender;
        this.nodes = nodes;
        this.requested = keys.subList(0, keys.size() / 2);
        this.others = keys.subList(requested.size(), keys.size());
    }

    /** Runs the program. Its arguments are the file to write, and {@code OURS}, {@code CASES}, {@code FLOOR}, {@code PEKKO} or {@code HAZELCAST}. */
    public static void main(String[] arguments) throws IOException {
        Extent extent = new Extent(ENTRIES, Duration.ofSeconds(90), Duration.ofMinutes(5), Duration.ofSeconds(20));
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(Contender.valueOf(arguments[1]), extent)));
    }

    static JsonArray measure(Contender contender, Extent extent) throws IOException {
        List<String> keys = List.of(Elements.base(extent.entries() / (contender == Contender.CASES ? 2 : 1)));
        try (Nodes nodes = contender.nodes()) {
            RequestsProbe probe = new RequestsProbe(contender, nodes, keys);
            probe.measureQuietPhase(extent);
            if (contender != Contender.FLOOR) {
                probe.measureStarts(extent.start());
            }
            return probe.figures;
        }
    }

    private void measureQuietPhase(Extent extent) throws IOException {
        JvmActivity activity = new JvmActivity();
        for (int node = 0; node < 3; node++) {
            nodes.start(node);
        }
        nodes.object(0).prepare(requested, Round.FIRST);
        nodes.object(0).prepare(others, Round.FIRST);
        for (int node = 1; node < 3; node++) {
            await(node, requested, Round.FIRST);
            await(node, others, Round.FIRST);
        }
        traffic(extent.warmUp()).delays();
        activity.restart();
        record(traffic(extent.quiet()), 0);
        figures.addAll(activity.figures(contender.name()));
    }

    private void measureStarts(Duration length) throws IOException {
        nodes.stop(2);
        nodes.object(0).prepare(others, Round.SECOND);
        await(1, others, Round.SECOND);
        traffic(length.dividedBy(4)).delays();
        measureStartOf(2, length, ENTRIES / 2);
        measureStartOf(3, length, ENTRIES);
    }

    private void measureStartOf(int node, Duration length, int missed) throws IOException {
        Traffic traffic = traffic(length);
        nodes.start(node);
        var unused = nodes.object(node).has(others.get(0), Round.SECOND); // Hazelcast copies a map at its first use
        record(traffic, missed);
        await(node, others, Round.SECOND);
    }

    private void await(int node, List<String> keys, Round round) {
        Requests object = nodes.object(node);
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
        for (String key : keys) {
            while (!object.has(key, round)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException("the writes have not reached node " + node + " of " + contender);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
        }
    }

    private Traffic traffic(Duration length) {
        return new Traffic(List.of(nodes.object(0), nodes.object(1)), requested, length, random);
    }

    private void record(Traffic traffic, int missed) {
        Histogram delays = traffic.delays();
        String name = contender.name();
        figures.add(Results.time("request-p50", missed, name, delays.getValueAtPercentile(50)));
        figures.add(Results.time("request-p99", missed, name, delays.getValueAtPercentile(99)));
        figures.add(Results.time("request-p999", missed, name, delays.getValueAtPercentile(99.9)));
        figures.add(Results.time("request-max", missed, name, delays.getMaxValue()));
    }
}
