// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.benchmarks.subject.MapSubject;
import org.crdt4j.benchmarks.subject.SetSubject;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpReplica;
import org.openjdk.jol.info.GraphStats;

/** Counts the heap of one element in a large set or map that one replica has filled, without the strings. */
public final class ElementHeapProbe {
    private final JsonArray entries = new JsonArray();
    private final List<String> keys;
    private final long strings;

    private ElementHeapProbe(int size) {
        keys = List.of(Elements.base(size));
        // All keys have the same length.
        strings = size * GraphStats.parseInstance(keys.get(0)).totalSize();
    }

    /** Runs the program. Arguments: the file to write, and the number of elements. */
    public static void main(String[] arguments) throws IOException {
        ElementHeapProbe probe = new ElementHeapProbe(Integer.parseInt(arguments[1]));
        for (Contender contender : List.of(Contender.OURS, Contender.FLOOR, Contender.PEKKO)) {
            probe.set("element-heap", contender);
            probe.map(contender);
        }
        probe.set("op-element-heap", Contender.PEKKO_OPERATIONS);
        probe.operationBased();
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(probe.entries));
    }

    private void set(String measure, Contender contender) {
        SetSubject set = contender.library().set(0);
        set.addAll(keys);
        add(measure, contender, set.retained());
    }

    private void map(Contender contender) {
        MapSubject map = contender.library().map(0);
        map.putAll(keys, MapScenario.FIRST);
        add("entry-heap", contender, map.retained());
    }

    private void operationBased() {
        var set = new OpReplica<>(OpAddWinsSet.<String>type());
        var map = new OpReplica<>(OpLastWriterWinsMap.<String, String>type());
        for (String key : keys) {
            set.update(object -> object.add(key));
            map.update(object -> object.put(key, MapScenario.FIRST));
        }
        add("op-element-heap", Contender.OURS, set);
        add("op-entry-heap", Contender.OURS, map);
    }

    private void add(String measure, Contender contender, Object root) {
        double bytes = (double) GraphStats.parseInstance(root).totalSize() - strings;
        entries.add(Results.entry(measure, keys.size(), contender.name(), Math.round(bytes / keys.size())));
    }
}
