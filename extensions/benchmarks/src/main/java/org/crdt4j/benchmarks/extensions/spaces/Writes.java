// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/** Confirmed writes. Each is a put into a small map of a loaded space, with a confirmation of its own. */
final class Writes {

    /** The writes of a process that may be unconfirmed; the floor commits as many at once. */
    static final int AT_ONCE = 500;

    private static final int KEYS = 8;

    /* The first workload of a process waits for the compiler. */
    private static final int WARMUP_TURNS = 25;

    private final Postgres database;
    private final Turns turns;

    Writes(Postgres database, Turns turns) {
        this.database = database;
        this.turns = turns;
    }

    /** One process writes to many spaces in turn. */
    JsonArray spread(int count) throws Exception {
        List<String> names =
                IntStream.range(0, count).mapToObj(index -> "spread/" + index).toList();
        try (Writer writer = new Writer(database.here, names)) {
            writer.ours(
                    AT_ONCE, System.nanoTime() + WARMUP_TURNS * turns.length().toNanos());
            JsonArray entries = compare("spaces-writes", count, writer, AT_ONCE);
            entries.addAll(compare("spaces-write", count, writer, 1));
            return entries;
        }
    }

    private JsonArray compare(String measure, int size, Writer writer, int atOnce) throws Exception {
        return turns.compare(
                measure,
                size,
                end -> Turns.together(List.of(() -> writer.ours(atOnce, end))),
                end -> Turns.together(List.of(() -> writer.floor(atOnce, end))));
    }

    private static final class Writer implements AutoCloseable {
        private final Spaces spaces;
        private final PlainJdbc plain;
        private final List<String> names;
        private int number;

        Writer(DataSource pool, List<String> names) {
            this.names = names;
            spaces = Postgres.spaces(pool).open();
            plain = new PlainJdbc(pool);
            names.forEach(name -> spaces.space(name).readToken());
        }

        private String next() {
            return names.get(number++ % names.size());
        }

        int ours(int atOnce, long end) {
            Queue<CompletableFuture<Void>> unconfirmed = new ArrayDeque<>();
            int count = 0;
            do {
                Space space = spaces.space(next());
                int value = number;
                String key = "key-" + value / names.size() % KEYS;
                unconfirmed.add(
                        space.confirm(() -> space.<String, Integer>map("cart").put(key, value)));
                count++;
                if (unconfirmed.size() == atOnce) {
                    unconfirmed.remove().join();
                }
            } while (System.nanoTime() - end < 0);
            unconfirmed.forEach(CompletableFuture::join);
            return count;
        }

        int floor(int atOnce, long end) throws SQLException {
            int count = 0;
            do {
                List<String> batch = new ArrayList<>(atOnce);
                while (batch.size() < atOnce) {
                    batch.add(next());
                }
                plain.insert(batch);
                count += atOnce;
            } while (System.nanoTime() - end < 0);
            return count;
        }

        @Override
        public void close() {
            spaces.close();
        }
    }
}
