// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;

/** Measures clusters on loopback sockets, ours and those of JGroups: idle traffic and the cost of a change. */
public final class ClusterProbe {

    private static final int[] NODES = {3, 8};
    private static final ClusterMeter.Extent EXTENT = new ClusterMeter.Extent(20_000, 500, 15, 20);
    private static final ClusterMeter.Extent BRIEF = new ClusterMeter.Extent(15_000, 150, 5, 6);

    private ClusterProbe() {}

    /** Runs the program. Arguments: the file to write, and optionally {@code brief} for the smallest cluster only. */
    public static void main(String[] arguments) throws IOException {
        JsonArray entries = new JsonArray();
        if (arguments.length > 1) {
            measure(entries, NODES[0], BRIEF);
        } else {
            for (int nodes : NODES) {
                measure(entries, nodes, EXTENT);
            }
        }
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(entries));
        // JGroups leaves threads running.
        System.exit(0);
    }

    static void measure(JsonArray entries, int nodes, ClusterMeter.Extent extent) throws IOException {
        add(entries, "OURS", nodes, new ClusterMeter(OurCluster::start, nodes, extent));
        add(entries, "JGROUPS", nodes, new ClusterMeter(JGroupsCluster::start, nodes, extent));
    }

    private static void add(JsonArray entries, String contender, int nodes, ClusterMeter meter) {
        entries.add(Results.entry(Measure.CLUSTER_IDLE, nodes, contender, meter.idleBytes()));
        entries.add(Results.time(Measure.CLUSTER_MEDIAN, nodes, contender, meter.percentile(50)));
        entries.add(Results.time(Measure.CLUSTER_P99, nodes, contender, meter.percentile(99)));
        entries.add(Results.entry(Measure.CLUSTER_BYTES, nodes, contender, meter.bytesAReceiver()));
    }
}
