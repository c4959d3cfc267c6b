// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.testing.Await;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

/** A server with both hooks and the real providers is closed while its PostgreSQL is down. Each letter is one edit. */
@Tag("long")
@Timeout(600)
final class ShutdownWithoutTheDatabaseTest {

    private static final String CONFIRMED = "-ab";
    private static final String ALL = "-JXYab";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final PGSimpleDataSource address = new PGSimpleDataSource();
    private final List<LostChangesException> losses = new CopyOnWriteArrayList<>();
    private PostgresCluster primary;
    private String url;
    private RealClients js;
    private Spaces spaces;
    private YServer server;
    private int port;

    @BeforeEach
    void startDatabase() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        js = closing(new RealClients());
        primary = closing(PostgresCluster.start("fsync=off"));
        url = primary.newSchema();
        address.setUrl(url);
    }

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void outageThatEndsDuringTheShutdown_losesNothing() throws Exception {
        startAndEdit(builder -> builder.patience(Duration.ofMinutes(2)));
        crashAndEdit();

        CompletableFuture<Void> closed = beginShutdown();
        primary.restart();
        closed.join();

        assertEquals(List.of(), losses);
        assertStoredAndThenCompleted(ALL, ALL);
    }

    @Test
    void outageThatOutlastsThePatience_isReported_andCostsOnlyTheEditFromJava() throws Exception {
        startAndEdit(builder -> builder.patience(Duration.ofSeconds(5)));
        crashAndEdit();

        server.close();
        assertThrows(StoreException.class, spaces::close);
        primary.restart();

        assertFalse(losses.isEmpty());
        assertStoredAndThenCompleted(CONFIRMED, ALL.replace("J", ""));
    }

    @Test
    void failoverDuringTheShutdown_losesNothing() throws Exception {
        startAndEdit(builder -> builder.patience(Duration.ofMinutes(2)));
        PostgresCluster standby = closing(primary.standby());
        crashAndEdit();

        CompletableFuture<Void> closed = beginShutdown();
        promote(standby);
        closed.join();

        assertEquals(List.of(), losses);
        assertStoredAndThenCompleted(ALL, ALL);
    }

    @Test
    void failoverToALaggingStandbyDuringTheShutdown_losesNothing() throws Exception {
        startAndEdit(builder -> builder.patience(Duration.ofMinutes(2)));
        PostgresCluster standby = closing(primary.standby());
        standby.configure("primary_conninfo", "");
        standby.await("not exists (select from pg_stat_wal_receiver)");
        js.run("ann.type('c'), await ann.saved()");
        crashAndEdit();

        CompletableFuture<Void> closed = beginShutdown();
        promote(standby);
        closed.join();

        assertEquals(List.of(), losses);
        assertStoredAndThenCompleted(ALL + "c", ALL + "c");
    }

    private void startAndEdit(UnaryOperator<SpacesBuilder> settings) throws IOException {
        openSpaces(settings);
        startServer();
        js.run("ann = any(4, 'ws://127.0.0.1:" + port + "', 'notes', { token: 'ann' })");
        js.run("bob = any('y-websocket', 'ws://127.0.0.1:" + port + "', 'notes')");
        js.run("ann.type('a'), bob.type('b')");
        js.until("ann.text().length === 3 && bob.text() === ann.text()");
    }

    private void openSpaces(UnaryOperator<SpacesBuilder> settings) {
        spaces = closing(settings.apply(Spaces.builder("editors"))
                .store(JdbcStore.of(address).createSchema())
                .type(ReplicatedYDocument.type())
                .onLost(losses::add)
                .open());
    }

    /* The first server takes a free port, and its successor the same one. */
    private void startServer() {
        server = closing(YServer.builder(spaces)
                .port(port)
                .firstContent((name, draft) -> draft.text("notes").insert(0, "-"))
                .onChanged(changed -> {})
                .start());
        port = server.port();
    }

    private void crashAndEdit() throws IOException {
        primary.crash();
        js.run("ann.type('X'), bob.type('Y')");
        server.document("notes").update(page -> page.text("notes").insert(0, "J"));
        Await.until("the server has accepted the edits", () -> letters().contains("JXY"));
    }

    private CompletableFuture<Void> beginShutdown() {
        server.close();
        CompletableFuture<Void> closed = CompletableFuture.runAsync(spaces::close, task -> new Thread(task).start());
        Await.until("the spaces are closing", this::isClosing);
        return closed;
    }

    private boolean isClosing() {
        try {
            spaces.store();
            return false;
        } catch (IllegalStateException closing) {
            return true;
        }
    }

    private void promote(PostgresCluster standby) {
        standby.promote();
        address.setUrl(url.replace(primary.address(), standby.address()));
    }

    private void assertStoredAndThenCompleted(String stored, String completed) throws IOException {
        openSpaces(builder -> builder);
        assertEquals(stored, letters());
        startServer();
        js.until("ann.text().length === " + completed.length() + " && bob.text() === ann.text()");
        assertEquals(completed, letters());
    }

    private String letters() {
        return ReplicatedYDocument.of(spaces.space("doc/notes"), "document")
                .read(page -> page.text("notes").value())
                .chars()
                .sorted()
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private <T extends AutoCloseable> T closing(T resource) {
        opened.push(resource);
        return resource;
    }
}
