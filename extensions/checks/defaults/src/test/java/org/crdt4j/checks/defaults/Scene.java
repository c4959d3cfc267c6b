// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.defaults;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.checks.defaults.Application.Kind;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.function.Executable;

/** A database, its address, and the servers that use it. Their output stays in {@code target/scenes}. */
final class Scene implements AutoCloseable {

    private final Path folder;
    private final List<PostgresCluster> clusters = new ArrayList<>();
    private final List<Server> current = new ArrayList<>();
    private final List<Server> released = new ArrayList<>();
    private final List<Server> unchecked = new ArrayList<>();
    private final String firstUrl;
    private final Address address;
    private final String urlOfServers;
    private PostgresCluster primary;

    Scene(String name, boolean usesPgBouncer) throws IOException {
        folder = Files.createDirectories(Path.of("target", "scenes", name).toAbsolutePath());
        primary = PostgresCluster.start("fsync=off", "wal_keep_size=64MB");
        clusters.add(primary);
        firstUrl = primary.newSchema();
        String url = usesPgBouncer ? primary.pgBouncer(firstUrl) + "&prepareThreshold=0" : firstUrl;
        String target = URI.create(url.substring("jdbc:".length())).getAuthority();
        address = new Address(target);
        urlOfServers = url.replace(target, address.toString());
    }

    /** Returns a URL of the primary that no fault concerns. */
    String directUrl() {
        return firstUrl.replace(clusters.get(0).address(), primary.address());
    }

    /** Starts a server with each pool that the project describes or creates. */
    List<Server> startAllPools() throws IOException, InterruptedException {
        return List.of(start(Kind.MANUAL), start(Kind.STARTER), start(Kind.EDITORS));
    }

    /** Starts a server with today's classes, or with the jars in the folder that {@code -Dcrdt4j.jars} names. */
    Server start(Kind kind) throws IOException, InterruptedException {
        return start(kind, jarsUnderTest(), current);
    }

    /** Starts a server that may never store again, so that only its log is checked. */
    Server startBesideTheLedger(Kind kind) throws IOException, InterruptedException {
        return start(kind, jarsUnderTest(), unchecked);
    }

    Server start(Kind kind, ReleasedVersion release) throws IOException, InterruptedException {
        return start(kind, release.jars(), released);
    }

    private Server start(Kind kind, List<Path> jars, List<Server> group) throws IOException, InterruptedException {
        String name = kind.name().toLowerCase(Locale.ROOT) + (current.size() + released.size());
        Server server = new Server(kind, name, urlOfServers, jars, folder);
        group.add(server);
        server.awaitStart();
        return server;
    }

    private static List<Path> jarsUnderTest() throws IOException {
        String folder = System.getProperty("crdt4j.jars", "");
        if (folder.isEmpty()) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            return files.toList();
        }
    }

    PostgresCluster addStandby(boolean isSynchronous) {
        PostgresCluster standby = primary.standby();
        clusters.add(standby);
        if (isSynchronous) {
            primary.configure("synchronous_standby_names", "*");
            primary.await("exists (select from pg_stat_replication where sync_state = 'sync')");
        }
        return standby;
    }

    /** Lets the host of the primary go silent for some seconds. */
    void silence(int seconds) throws InterruptedException {
        List<Server> running = all().filter(Server::isAlive).toList();
        address.silence();
        Watch.throughout(
                "all servers run",
                Duration.ofSeconds(seconds),
                () -> running.stream().allMatch(Server::isAlive));
    }

    /** Lets new connections reach the primary again. */
    void reconnect() {
        address.leadTo(primary.address());
    }

    /** Lets new connections reach a standby that has been promoted. */
    void replacePrimaryBy(PostgresCluster promoted) {
        primary.crash();
        primary = promoted;
        reconnect();
    }

    /** Stops the servers, and checks that the database has each confirmed write, and that today's servers have confirmed all of theirs. */
    void assertNoWriteIsLost() throws IOException, InterruptedException {
        for (Server server : all().toList()) {
            server.stop();
        }
        try (Spaces spaces = Spaces.builder("check")
                .store(JdbcStore.of(Application.withoutPool(directUrl())))
                .open()) {
            Map<String, Set<String>> content = new HashMap<>(Map.of(Page.DOCUMENT, keysOfDocument(spaces)));
            List<Executable> checks = new ArrayList<>();
            all().forEach(server -> {
                Ledger ledger = server.ledger();
                List<String> missing = ledger.confirmed().stream()
                        .filter(write -> !content.computeIfAbsent(
                                        Ledger.placeOf(write),
                                        space -> spaces.space(space)
                                                .<String>set("writes")
                                                .snapshot())
                                .contains(write))
                        .toList();
                System.out.printf(
                        "%s: %d made, %d confirmed, %d dropped, %d missing%n",
                        server,
                        ledger.made().size(),
                        ledger.confirmed().size(),
                        ledger.dropped().size(),
                        missing.size());
                checks.add(() -> assertEquals(List.of(), missing, "lost writes that were confirmed in " + server));
            });
            for (Server server : current) {
                checks.add(() -> assertEquals(0, server.ledger().dropped().size(), "dropped writes in " + server));
                checks.add(
                        () -> assertEquals(0, server.linesWith("were dropped").size(), "losses in " + server));
            }
            assertAll(checks);
        }
    }

    private static Set<String> keysOfDocument(Spaces spaces) {
        try (YServer server = YServer.builder(spaces).host("127.0.0.1").port(0).start()) {
            Page page = new Page(server.port());
            Await.until("the document has arrived", () -> !page.synchronise().isEmpty());
            return page.synchronise();
        }
    }

    private Stream<Server> all() {
        return Stream.concat(current.stream(), released.stream());
    }

    @Override
    public void close() {
        Stream.concat(all(), unchecked.stream()).forEach(Server::kill);
        try {
            address.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } finally {
            clusters.forEach(PostgresCluster::close);
        }
    }
}
