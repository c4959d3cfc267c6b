// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.LONG;
import static org.crdt4j.jdbc.Fixtures.await;
import static org.crdt4j.jdbc.Fixtures.inBackground;
import static org.crdt4j.jdbc.Fixtures.value;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.house.Scale;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes write the same spaces while they are killed, closed and paused, and the database crashes. */
@Tag("slow")
final class CrashTest {
    private record Running(Process process, AtomicInteger confirmations, Future<?> output) {}

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);
    private final Fixtures fixtures = new Fixtures();
    private final Map<String, Set<String>> confirmed = new ConcurrentHashMap<>();
    private final List<Running> running = new ArrayList<>();
    private int started;
    private String where;

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        fixtures.close();
    }

    @Test
    @Tag("long")
    void twoProcessesOnOneFile_loseNothingConfirmed_andReuseTwoIdentities() throws Exception {
        where = directory.resolve("db").toString();
        startWorker();
        startWorker();
        for (int round = 0; round < Scale.of(1, 3); round++) {
            awaitProgress();
            Running victim = running.get(random.nextInt(2));
            if (round % 2 == 0) {
                kill(victim);
            } else {
                beginToClose(victim);
                awaitClosed(victim);
            }
            startWorker();
        }
        awaitProgress();
        Store store = JdbcStore.file(Path.of(where));
        assertTrue(store.identities().size() <= 2, store.identities()::toString);
        assertNothingIsLost(store);
    }

    @Test
    @Tag("long")
    void processesOnPostgres_loseNothingConfirmed() throws Exception {
        Fixtures.assumePostgres();
        PostgresCluster cluster = fixtures.closing(PostgresCluster.start("fsync=off"));
        where = cluster.newSchema();
        startWorker();
        startWorker();
        for (int round = 0; round < Math.max(3, Scale.of(3)); round++) {
            awaitProgress();
            Running victim = running.get(random.nextInt(2));
            switch (round % 3) {
                case 0 -> {
                    kill(victim);
                    startWorker();
                }
                case 1 -> pauseUntilFenced(victim);
                default -> {
                    cluster.crash();
                    beginToClose(victim);
                    cluster.restart();
                    awaitClosed(victim);
                    startWorker();
                }
            }
        }
        awaitProgress();
        assertNothingIsLost(fixtures.pooled(where));
    }

    /** A new process takes the identity of the paused one, which then wakes up with what it had not yet written. */
    private void pauseUntilFenced(Running victim) throws Exception {
        for (Running other : List.copyOf(running)) {
            if (other != victim) {
                kill(other);
            }
        }
        signal("STOP", victim);
        String held =
                "select count(*) from crdt_identity where life <> 0 and expires >= date_part('epoch', now()) * 1000";
        await("all leases expire", () -> value(where, held).equals("0"));
        Store store = fixtures.pooled(where);
        for (long identity : store.identities()) {
            await(
                    "the identity is free",
                    () -> store.lease(identity, LONG)
                            .map(lease -> {
                                lease.release();
                                return lease;
                            })
                            .isPresent());
        }
        awaitProgress(startWorker());
        signal("CONT", victim);
    }

    private Running startWorker() throws IOException {
        String name = "w" + ++started;
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx128m",
                        "-Dorg.sqlite.tmpdir=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Worker.class.getName(),
                        where,
                        name,
                        String.valueOf(random.nextLong()))
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("errors").toFile()))
                .start();
        fixtures.closing(() -> process.destroyForcibly().waitFor());
        AtomicInteger confirmations = new AtomicInteger();
        Future<?> output = inBackground(() -> {
            try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
                lines.lines().filter(line -> line.endsWith(" .")).forEach(line -> {
                    String[] words = line.split(" ", 3);
                    confirmed
                            .computeIfAbsent(words[0], space -> ConcurrentHashMap.newKeySet())
                            .add(words[1]);
                    confirmations.incrementAndGet();
                });
            }
            return null;
        });
        Running worker = new Running(process, confirmations, output);
        running.add(worker);
        return worker;
    }

    private void awaitProgress() {
        running.forEach(this::awaitProgress);
    }

    private void awaitProgress(Running worker) {
        int goal = worker.confirmations().get() + 20 + random.nextInt(80);
        await("a process goes on, with seed " + seed, () -> {
            assertTrue(
                    worker.process().isAlive(),
                    () -> assertDoesNotThrow(() -> Files.readString(directory.resolve("errors"))));
            return worker.confirmations().get() >= goal;
        });
    }

    private void kill(Running worker) throws Exception {
        worker.process().toHandle().destroyForcibly(); // leaves its output open
        worker.process().waitFor();
        worker.output().get();
        running.remove(worker);
    }

    private static void beginToClose(Running worker) throws IOException {
        worker.process().getOutputStream().write('\n');
        worker.process().getOutputStream().flush();
    }

    private void awaitClosed(Running worker) throws Exception {
        await("a process ends, with seed " + seed, () -> !worker.process().isAlive());
        assertEquals(0, worker.process().exitValue(), Files.readString(directory.resolve("errors")));
        worker.output().get();
        running.remove(worker);
    }

    private static void signal(String name, Running worker) throws Exception {
        String pid = String.valueOf(worker.process().pid());
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -s \"$0\" \"$1\"", name, pid)
                        .start()
                        .waitFor());
    }

    private void assertNothingIsLost(Store store) throws Exception {
        while (!running.isEmpty()) {
            kill(running.get(0));
        }
        int count = confirmed.values().stream().mapToInt(Set::size).sum();
        System.out.println("seed " + seed + ": " + count + " confirmed writes of " + started + " processes");
        try (Spaces spaces = Spaces.builder("check").store(store).open()) {
            confirmed.forEach((name, elements) -> {
                Set<String> stored = spaces.space(name).<String>set("elements").elements();
                assertEquals(
                        List.of(),
                        elements.stream().filter(each -> !stored.contains(each)).toList(),
                        "lost in " + name);
                assertEquals(stored.size(), spaces.space(name).counter("count").value(), "the counter of " + name);
            });
        }
    }
}
