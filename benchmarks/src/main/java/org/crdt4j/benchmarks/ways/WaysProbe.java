// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.WayTables;

/** Measures a write of each type in each way. All cells of a row take turns, with those of plain Java and of the last release. */
public final class WaysProbe {

    private static final List<Integer> SIZES = List.of(100, 100_000);
    private static final Duration WARM_UP_OF_A_ROW = Duration.ofSeconds(2);
    private static final Duration LENGTH_OF_A_ROW = Duration.ofSeconds(7);

    /* A list, a text and a tree keep a trace of each write, so fast ones must not get many more turns than slow ones. */
    private static final int MOST_TURNS = 60;

    private final Class<? extends Writer> released;

    WaysProbe() throws IOException, ReflectiveOperationException {
        released = ReleasedClasses.load(Writer.class, LibraryWriter.class);
    }

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        WaysProbe probe = new WaysProbe();
        // The types share code, which the JVM has to compile for all of them before the first one is measured.
        probe.measure(SIZES.subList(0, 1), WARM_UP_OF_A_ROW);
        Files.writeString(
                Path.of(arguments[0]), probe.measure(SIZES, LENGTH_OF_A_ROW).toString());
    }

    /** Returns the figures in the format of {@link Results}. A type with a single value has the size 0 there. */
    JsonArray measure(List<Integer> sizes, Duration lengthOfARow) throws IOException, ReflectiveOperationException {
        JsonArray entries = new JsonArray();
        for (WrittenType type : WrittenType.ALL) {
            for (int size : type.isCollection() ? sizes : List.of(0)) {
                measureRow(type.name(), Math.max(1, size), lengthOfARow).forEach((cell, meter) -> {
                    entries.add(Results.time("way-time", size, cell, meter.nanos()));
                    entries.add(Results.entry("way-garbage", size, cell, meter.bytes()));
                });
            }
        }
        return entries;
    }

    private Map<String, Meter> measureRow(String type, int size, Duration length)
            throws IOException, ReflectiveOperationException {
        Map<String, Writer> writers = new LinkedHashMap<>();
        writers.put(WayTables.floor(type), opened(new FloorWriter(), type, Way.PLAIN, size));
        for (Way way : Way.values()) {
            String column = way.name().toLowerCase(Locale.ROOT);
            writers.put(WayTables.ours(type, column), opened(new LibraryWriter(), type, way, size));
            writers.put(
                    WayTables.released(type, column),
                    opened(released.getConstructor().newInstance(), type, way, size));
        }
        Map<String, Meter> meters = new LinkedHashMap<>();
        writers.forEach((cell, writer) -> meters.put(cell, new Meter(writer)));
        long end = System.nanoTime() + length.toNanos();
        int turns = 0;
        do {
            meters.values().forEach(Meter::turn);
        } while (++turns < MOST_TURNS && System.nanoTime() - end < 0);
        for (Writer writer : writers.values()) {
            writer.close();
        }
        System.out.println(type + " of " + size + ": " + turns + " turns");
        return meters;
    }

    private static Writer opened(Writer writer, String type, Way way, int size) throws IOException {
        writer.open(type, way.name(), size);
        return writer;
    }
}
