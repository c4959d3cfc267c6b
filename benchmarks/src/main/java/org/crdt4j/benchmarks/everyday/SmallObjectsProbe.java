// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.pekko.PekkoSmallObjects;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.set.AddWinsSet;
import org.openjdk.jol.info.GraphStats;

/** Counts the mean heap of small plain objects, without their strings and without what they share. */
public final class SmallObjectsProbe {
    private static final String VALUE = "value";

    private final JsonArray entries = new JsonArray();
    private final int objects;
    private final List<String> strings;

    private SmallObjectsProbe(int objects) {
        this.objects = objects;
        strings = List.of(Elements.base(10 * (objects + 1)));
    }

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(500)));
    }

    static JsonArray measure(int objects) {
        SmallObjectsProbe probe = new SmallObjectsProbe(objects);
        probe.add("plain-counter-heap", "OURS", 0, none -> ourCounter());
        probe.add("plain-counter-heap", "FLOOR", 0, none -> new AtomicLong(1));
        probe.add("plain-counter-heap", "PEKKO", 0, none -> PekkoSmallObjects.counter());
        probe.add("plain-set-heap", "OURS", 5, SmallObjectsProbe::ourSet);
        probe.add("plain-set-heap", "FLOOR", 5, HashSet::new);
        probe.add("plain-set-heap", "PEKKO", 5, PekkoSmallObjects::set);
        probe.add("plain-map-heap", "OURS", 10, SmallObjectsProbe::ourMap);
        probe.add("plain-map-heap", "FLOOR", 10, SmallObjectsProbe::plainMap);
        probe.add("plain-map-heap", "PEKKO", 10, keys -> PekkoSmallObjects.map(keys, VALUE));
        return probe.entries;
    }

    /* Each object has its own strings, since the size of a hash trie depends on their hash codes. */
    private void add(String measure, String contender, int size, Function<List<String>, Object> maker) {
        Object[] all = IntStream.rangeClosed(0, objects)
                .mapToObj(index -> maker.apply(strings.subList(size * index, size * (index + 1))))
                .toArray();
        Object[] first = new Object[all.length];
        first[0] = all[0];
        long others = GraphStats.parseInstance(all, strings).totalSize()
                - GraphStats.parseInstance(first, strings).totalSize();
        entries.add(Results.entry(measure, 0, contender, others / objects));
    }

    private static Object ourCounter() {
        PnCounter counter = new PnCounter();
        counter.increment();
        return counter;
    }

    private static Object ourSet(List<String> elements) {
        AddWinsSet<String> set = new AddWinsSet<>();
        elements.forEach(set::add);
        return set;
    }

    private static Object ourMap(List<String> keys) {
        LastWriterWinsMap<String, String> map = new LastWriterWinsMap<>();
        keys.forEach(key -> map.put(key, VALUE));
        return map;
    }

    private static Object plainMap(List<String> keys) {
        Map<String, String> map = new HashMap<>();
        keys.forEach(key -> map.put(key, VALUE));
        return map;
    }
}
