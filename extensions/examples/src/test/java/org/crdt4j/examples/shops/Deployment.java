// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.examples.process.ChildProcess;
import org.crdt4j.jdbc.testing.PostgresCluster;

/** Real processes of {@link CheckoutProcess}, with a PostgreSQL of their own and one clock. */
final class Deployment implements AutoCloseable {

    static final List<String> JVM = List.of("-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    static final Duration LIMIT = ofMinutes(3);

    final PostgresCluster postgres = PostgresCluster.start("fsync=off");
    final String url = postgres.newSchema();
    final Mailbox mailbox = new Mailbox(url);
    final SharedClock clock;

    private final Path folder;
    private final Map<String, Running> running = new TreeMap<>();
    private int starts;

    private record Running(ChildProcess process, String address, Path log) {}

    Deployment(Path folder) throws IOException {
        this.folder = folder;
        clock = new SharedClock(folder);
    }

    void start(String... names) throws IOException {
        for (String name : names) {
            List<String> arguments = new ArrayList<>(List.of(name, folder.toString(), url));
            running.values().forEach(other -> arguments.add(other.address()));
            Path log = folder.resolve(name + "-" + starts++ + ".log");
            ChildProcess process = ChildProcess.start(name, JVM, CheckoutProcess.class, arguments, log);
            running.put(name, new Running(process, process.receive(LIMIT), log));
        }
    }

    /** Ends processes as {@code kill -9} does. */
    void kill(String... names) {
        for (String name : names) {
            running.remove(name).process().kill();
        }
    }

    /** Lets the orders so far become due, and returns as soon as one more of them has a parcel. */
    void beginShipping() throws Exception {
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement count =
                        connection.prepareStatement("select count(*) from outbox where kind = 'PARCEL'")) {
            long before = numberOf(count);
            clock.pass(ofHours(4));
            await(true, () -> numberOf(count) > before, Duration.ofMillis(5));
        }
    }

    private static long numberOf(PreparedStatement query) throws SQLException {
        try (ResultSet row = query.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }

    /** Waits until a process logs a further failure. */
    void awaitFailure(String name) throws Exception {
        Path log = running.get(name).log();
        int before = Files.readString(log).length();
        await(true, () -> Files.readString(log).indexOf("has failed", before) >= 0);
    }

    /** Waits until the outbox has exactly the letters of some books, and all processes have their stock and no work. */
    void awaitAgreement(String shop, CentralBooks books) throws Exception {
        await(books.letters(), () -> mailbox.of(shop));
        for (Running each : running.values()) {
            await(books.state(), () -> {
                each.process().send(shop);
                return each.process().receive(LIMIT);
            });
        }
        assertEquals(books.letters(), mailbox.of(shop));
    }

    /** Waits for a value. The clock runs fast meanwhile, so that the actions of a killed process are soon taken over. */
    <T> void await(T expected, Callable<T> actual) throws Exception {
        await(expected, actual, Duration.ofMillis(250));
    }

    private <T> void await(T expected, Callable<T> actual, Duration interval) throws Exception {
        long start = System.nanoTime();
        T seen = actual.call();
        while (!expected.equals(seen) && System.nanoTime() - start < LIMIT.toNanos()) {
            LockSupport.parkNanos(interval.toNanos());
            clock.pass(interval.multipliedBy(20));
            seen = actual.call();
        }
        assertEquals(expected, seen, "the logs are in " + folder);
    }

    @Override
    public void close() {
        kill(running.keySet().toArray(String[]::new));
        postgres.close();
    }
}
