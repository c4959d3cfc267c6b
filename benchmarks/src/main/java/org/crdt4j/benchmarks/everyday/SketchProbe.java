// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.DoubleSupplier;
import org.apache.datasketches.hll.HllSketch;
import org.apache.datasketches.hll.TgtHllType;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.sketch.DistinctCount;

/** Measures adding different elements to a plain {@link DistinctCount}, to the HyperLogLog of Apache DataSketches and to a set. */
public final class SketchProbe {
    private static final int PRECISION = 12;

    /* six standard errors of the less accurate sketch */
    private static final double TOLERANCE = 0.1;

    private final String[] strings;
    private final Turns turns = new Turns();

    private SketchProbe(int size) {
        strings = new String[size];
        Arrays.setAll(strings, number -> "visitor-" + number);
    }

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(1_000_000, Duration.ofSeconds(20))));
    }

    /* Each job has its own loop, so that the JIT compiler sees one receiver at each call, as in an application. */
    static JsonArray measure(int elements, Duration length) {
        SketchProbe probe = new SketchProbe(elements);
        probe.add(Measure.SKETCH_NUMBER, "OURS", probe::ourNumbers);
        probe.add(Measure.SKETCH_NUMBER, "DATASKETCHES", probe::theirNumbers);
        probe.add(Measure.SKETCH_NUMBER, "FLOOR", probe::plainNumbers);
        probe.add(Measure.SKETCH_STRING, "OURS", probe::ourStrings);
        probe.add(Measure.SKETCH_STRING, "DATASKETCHES", probe::theirStrings);
        probe.add(Measure.SKETCH_STRING, "FLOOR", probe::plainStrings);
        return probe.turns.run(length);
    }

    private void add(Measure measure, String contender, DoubleSupplier counting) {
        Runnable work = () ->
                Turns.check(Math.abs(counting.getAsDouble() / strings.length - 1) < TOLERANCE, "the estimate is wrong");
        turns.add(measure, 0, contender, strings.length, () -> work);
    }

    private double ourNumbers() {
        DistinctCount count = new DistinctCount(PRECISION);
        for (long number = 0; number < strings.length; number++) {
            count.add(number);
        }
        return count.value();
    }

    private double ourStrings() {
        DistinctCount count = new DistinctCount(PRECISION);
        for (String string : strings) {
            count.add(string);
        }
        return count.value();
    }

    /* Like ours, this form has one byte for each register. It is also the fastest of their three. */
    private static HllSketch theirs() {
        return new HllSketch(PRECISION, TgtHllType.HLL_8);
    }

    private double theirNumbers() {
        HllSketch count = theirs();
        for (long number = 0; number < strings.length; number++) {
            count.update(number);
        }
        return count.getEstimate();
    }

    private double theirStrings() {
        HllSketch count = theirs();
        for (String string : strings) {
            count.update(string);
        }
        return count.getEstimate();
    }

    private double plainNumbers() {
        Set<Long> set = new HashSet<>();
        for (long number = 0; number < strings.length; number++) {
            set.add(number);
        }
        return set.size();
    }

    private double plainStrings() {
        Set<String> set = new HashSet<>();
        for (String string : strings) {
            set.add(string);
        }
        return set.size();
    }
}
