// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.postgresql.PGConnection;

/** The median times until another process or client hears of a change, and until a space is loaded. */
final class Delays {

    private static final int TIMEOUT_MILLIS = 120_000;

    /* About a tenth of the spaces fit, and they are used in turn, so each use is a load. */
    private static final long BUDGET_OF_A_SPACE = 1_000;

    private final Postgres database;
    private final Turns turns;
    private final PlainJdbc plain;

    Delays(Postgres database, Turns turns) {
        this.database = database;
        this.turns = turns;
        plain = new PlainJdbc(database.here);
    }

    /** The floor is an insert with NOTIFY, until a waiting thread has the notification. */
    JsonArray listener() throws Exception {
        BlockingQueue<Long> heard = new LinkedBlockingQueue<>();
        ExecutorService waiter = Executors.newSingleThreadExecutor();
        try (Spaces one = Postgres.spaces(database.here).open();
                Spaces other = Postgres.spaces(database.there).open();
                Connection listening = database.there.getConnection();
                Statement statement = listening.createStatement()) {
            other.space("heard").counter("visits").onChange(change -> heard.add(System.nanoTime()));
            statement.execute("listen " + PlainJdbc.CHANNEL);
            Space space = one.space("heard");
            Turns.Sample ours = () -> {
                long start = System.nanoTime();
                space.confirm(() -> space.counter("visits").increment()).join();
                return Objects.requireNonNull(heard.poll(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) - start;
            };
            Turns.Sample floor = () -> {
                Future<Long> notified = waiter.submit(() -> {
                    if (listening.unwrap(PGConnection.class).getNotifications(TIMEOUT_MILLIS).length == 0) {
                        throw new IllegalStateException("no notification has arrived");
                    }
                    return System.nanoTime();
                });
                long start = System.nanoTime();
                plain.insertAndNotify("heard");
                return notified.get() - start;
            };
            JsonArray entries = turns.compare("spaces-listener", 0, Turns.median(ours), Turns.median(floor));
            statement.execute("unlisten *");
            return entries;
        } finally {
            waiter.shutdown();
        }
    }

    /** The floor is the two commits on the way, without clients: one to a device's SQLite, and one to the server's database. */
    JsonArray clientToClient() throws Exception {
        BlockingQueue<Long> heard = new LinkedBlockingQueue<>();
        Path folder = Files.createTempDirectory("crdt-bench");
        try (Server server = new Server(Postgres.spaces(database.here));
                Spaces ann = Server.client(JdbcStore.file(folder.resolve("ann.db")), server.network());
                Spaces bob = Server.client(JdbcStore.file(folder.resolve("bob.db")), server.network());
                Spaces alone = Spaces.builder("alone")
                        .store(JdbcStore.file(folder.resolve("alone.db")))
                        .open()) {
            bob.space("relayed").counter("visits").onChange(change -> heard.add(System.nanoTime()));
            Turns.Sample ours = () -> {
                Server.awaitStored(ann.space("relayed"));
                Server.awaitStored(bob.space("relayed"));
                long start = System.nanoTime();
                ann.space("relayed").counter("visits").increment();
                return Objects.requireNonNull(heard.poll(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) - start;
            };
            Turns.Sample floor = () -> {
                long start = System.nanoTime();
                for (Space space : List.of(alone.space("committed"), server.spaces.space("committed"))) {
                    space.confirm(() -> space.counter("visits").increment()).join();
                }
                return System.nanoTime() - start;
            };
            return turns.compare("clients-listener", 0, Turns.median(ours), Turns.median(floor));
        } finally {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(folder);
        }
    }

    /** Each load also unloads another space, as in a process whose memory is full. The floor selects one row. */
    JsonArray load(int count) throws Exception {
        List<String> names =
                IntStream.range(0, count).mapToObj(index -> "load/" + index).toList();
        try (Spaces writing = Postgres.spaces(database.there).open()) {
            names.forEach(name -> Heaps.writeSmall(writing.space(name)));
        }
        plain.insert(names);
        AtomicInteger number = new AtomicInteger();
        try (Spaces spaces =
                Postgres.spaces(database.here).memory(BUDGET_OF_A_SPACE * count).open()) {
            Turns.Sample ours = () -> {
                Space space = spaces.space(names.get(number.getAndIncrement() % count));
                long start = System.nanoTime();
                return since(start, space.counter("visits").value() == 2);
            };
            Turns.Sample floor = () -> {
                String name = names.get(number.getAndIncrement() % count);
                long start = System.nanoTime();
                return since(start, plain.select(name) > 0);
            };
            return turns.compare("spaces-load", 0, Turns.median(ours), Turns.median(floor));
        }
    }

    private static long since(long start, boolean isRight) {
        if (!isRight) {
            throw new IllegalStateException("what was read is not what was written");
        }
        return System.nanoTime() - start;
    }
}
