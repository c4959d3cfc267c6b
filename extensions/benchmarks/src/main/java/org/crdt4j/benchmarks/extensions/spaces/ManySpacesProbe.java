// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.spaces.Spaces;

/** Writes far more spaces than the heap holds, with the default budget, and checks that all are stored. Start it with {@link #HEAP_MIB}. */
public final class ManySpacesProbe {

    /** The heap of the process. */
    public static final int HEAP_MIB = 256;

    private static final int ROUNDS = 20;
    private static final int THREADS = 4;
    private static final int PAGE = 10_000;
    private static final int READ_BACK = 1_000;

    /* The floor does this fraction of the work, to save time. */
    private static final int FLOOR_DIVISOR = 5;

    private interface Part {
        void run(List<String> names) throws SQLException;
    }

    private ManySpacesProbe() {}

    /** Runs the program. Arguments: the file to write and the number of spaces. */
    public static void main(String[] arguments) throws Exception {
        try (Postgres database = Postgres.ofEnvironment()) {
            JsonArray entries = measure(database, Integer.parseInt(arguments[1]));
            Files.writeString(Path.of(arguments[0]), entries.toString());
        }
    }

    static JsonArray measure(Postgres database, int count) throws Exception {
        PlainJdbc plain = new PlainJdbc(database.there);
        try (Spaces spaces = Postgres.spaces(database.here).open()) {
            List<Turns.Round> rounds = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                int from = count / ROUNDS * round;
                int to = round == ROUNDS - 1 ? count : from + count / ROUNDS;
                rounds.add(new Turns.Round(
                        shared(from, to, names -> write(spaces, names)),
                        shared(from, from + (to - from) / FLOOR_DIVISOR, names -> write(plain, names))));
            }
            check(spaces, count);
            JsonArray entries = Turns.entries("spaces-many", count, rounds);
            entries.add(Results.entry("spaces-many-heap", count, "OURS", Heaps.used()));
            return entries;
        }
    }

    private static String name(int index) {
        return "user/" + index;
    }

    private static double shared(int from, int to, Part part) throws Exception {
        List<Callable<Integer>> workers = new ArrayList<>();
        for (int thread = 0; thread < THREADS; thread++) {
            List<String> names = IntStream.iterate(from + thread, index -> index < to, index -> index + THREADS)
                    .mapToObj(ManySpacesProbe::name)
                    .toList();
            workers.add(() -> {
                for (int first = 0; first < names.size(); first += Writes.AT_ONCE) {
                    part.run(names.subList(first, Math.min(names.size(), first + Writes.AT_ONCE)));
                }
                return names.size();
            });
        }
        return Turns.together(workers);
    }

    private static void write(Spaces spaces, List<String> names) {
        spaces.space(names.get(0))
                .confirm(() -> names.forEach(
                        name -> spaces.space(name).<String>set("cart").add(name)))
                .join();
    }

    private static void write(PlainJdbc plain, List<String> names) throws SQLException {
        for (String name : names) {
            plain.select(name);
        }
        plain.insert(names);
    }

    private static void check(Spaces spaces, int count) {
        int listed = 0;
        List<String> page = spaces.list("user/", "", PAGE);
        while (!page.isEmpty()) {
            listed += page.size();
            page = spaces.list("user/", page.get(page.size() - 1), PAGE);
        }
        if (listed != count) {
            throw new IllegalStateException(listed + " of " + count + " spaces are stored");
        }
        for (int index = 0; index < count; index += Math.max(1, count / READ_BACK)) {
            if (!spaces.space(name(index)).<String>set("cart").contains(name(index))) {
                throw new IllegalStateException(name(index) + " has lost its write");
            }
        }
    }
}
