// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.LONG;
import static org.crdt4j.jdbc.Fixtures.bytes;
import static org.crdt4j.jdbc.Fixtures.changes;
import static org.crdt4j.jdbc.Fixtures.inBackground;
import static org.crdt4j.jdbc.Fixtures.source;
import static org.crdt4j.jdbc.Fixtures.write;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.Store.Lease;
import org.crdt4j.spaces.store.StoreException;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteDataSource;

final class SqliteTest {
    private final Fixtures fixtures = new Fixtures();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        fixtures.close();
    }

    @Test
    void file_isCreatedUnderItsExactName_andKeepsDataAndIdentity() throws FencedException {
        Path file = directory.resolve("new folder/50% #1;mode=memory.db");
        long identity;
        try (Store store = JdbcStore.file(file)) {
            Lease lease = store.lease(LONG);
            identity = lease.identity();
            write(lease, "s", "a");
        }
        assertTrue(Files.isRegularFile(file));
        Store again = fixtures.closing(JdbcStore.file(file));
        assertEquals(List.of("a"), changes(again, "s"));
        assertEquals(identity, again.lease(LONG).identity(), "its holder has ended");
    }

    @Test
    void storesOnOneFile_openAtOnce_andDoNotFenceEachOther() throws Exception {
        Callable<Long> use = () -> {
            Lease lease =
                    fixtures.closing(JdbcStore.file(directory.resolve("db"))).lease(LONG);
            for (int round = 0; round < 5; round++) {
                write(lease, "s", "x");
            }
            return lease.identity();
        };
        Set<Long> identities = new HashSet<>();
        for (Future<Long> each : List.of(inBackground(use), inBackground(use), inBackground(use))) {
            identities.add(each.get());
        }
        assertEquals(3, identities.size());
        assertEquals(
                15,
                changes(fixtures.closing(JdbcStore.file(directory.resolve("db"))), "s")
                        .size());
    }

    @Test
    void copyOfAFile_getsOtherIdentities() throws Exception {
        Set<Long> original;
        try (Store store = JdbcStore.file(directory.resolve("db"))) {
            write(store.lease(LONG), "s", "a");
            original = store.identities();
        }
        Store copy = fixtures.closing(JdbcStore.file(Files.copy(directory.resolve("db"), directory.resolve("copy"))));
        assertFalse(original.contains(copy.lease(LONG).identity()));
        assertEquals(List.of("a"), changes(copy, "s"));
    }

    @Test
    void backupWhileRunning_isWhole_andSafeAfterTheCommand() throws Exception {
        Path file = directory.resolve("db");
        Set<Long> original;
        try (Store store = JdbcStore.file(file)) {
            Lease lease = store.lease(LONG);
            write(lease, "s", "kept");
            execute("jdbc:sqlite:" + file, "vacuum into '" + directory.resolve("backup") + "'");
            write(lease, "s", "lost");
            original = store.identities();
        }
        Files.write(file, Files.readAllBytes(directory.resolve("backup")));
        execute("jdbc:sqlite:" + file, "delete from crdt_identity");
        Store restored = fixtures.closing(JdbcStore.file(file));
        assertFalse(original.contains(restored.lease(LONG).identity()));
        assertEquals(List.of("kept"), changes(restored, "s"));
    }

    @Test
    void whatWasDeleted_isInNoFile() throws Exception {
        try (Store store = JdbcStore.file(directory.resolve("db"))) {
            Lease lease = store.lease(LONG);
            store.snapshot("s", write(lease, "s", "secret ".repeat(2000)), bytes("state"));
            write(lease, "t", "secret");
            store.delete("t");
        }
        assertFalse(Files.exists(directory.resolve("db-wal")));
        assertFalse(Files.readString(directory.resolve("db"), StandardCharsets.ISO_8859_1)
                .contains("secret"));
    }

    @Test
    void fullDatabase_refusesWholeCommits_andGoesOnWhenThereIsRoom() throws FencedException {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + directory.resolve("db"));
        source.setMaxPageCount(50);
        Store store = fixtures.closing(JdbcStore.of(source).createSchema());
        Lease lease = store.lease(LONG);
        write(lease, "s", "a");
        List<Append> batch = List.of(
                new Append("s", 0, List.of(new Change("", bytes("b")))),
                new Append("t", 0, List.of(new Change("", new byte[1 << 20]))));
        assertTrue(assertThrows(StoreException.class, () -> lease.append(batch))
                .getMessage()
                .contains("full"));
        assertEquals(List.of("a"), changes(store, "s"));
        source.setMaxPageCount(5000);
        lease.append(batch);
        assertEquals(List.of("a", "b"), changes(store, "s"));
    }

    @Test
    void lastPages_costNoMoreThanFirstOnes() throws Exception {
        Store store = fixtures.closing(JdbcStore.file(directory.resolve("db")));
        List<Change> changes = List.of(new Change("", bytes("x")));
        store.lease(LONG)
                .append(IntStream.range(1000, 2000)
                        .mapToObj(n -> new Append("s" + n, 0, changes, Map.of("m", bytes("v"))))
                        .toList());
        long position = store.feed(0, 1000).get(990).position();
        Connection connection = fixtures.closing(DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("db")));
        Session session = fixtures.closing(new Session(connection));
        assertEquals(5, Logs.list(session, "", "", 5).size());
        AtomicInteger steps = new AtomicInteger();
        ProgressHandler.setHandler(connection, 1, new ProgressHandler() {
            @Override
            protected int progress() {
                steps.incrementAndGet();
                return 0;
            }
        });
        assertEquals(5, Logs.feed(session, position, 5).size());
        assertEquals(5, Logs.list(session, "s", "s1990", 5).size());
        assertEquals(5, Logs.marksNamed(session, "m", "s1990", 5).size());
        assertTrue(steps.get() < 500, steps + " steps of SQLite");
    }

    @Test
    void fileThatIsNoDatabase_isRefusedAndUnchanged() throws IOException {
        String text = "not a database\n".repeat(100);
        Path file = Files.writeString(directory.resolve("notes.txt"), text);
        assertTrue(assertThrows(StoreException.class, () -> JdbcStore.file(file))
                .getMessage()
                .contains("notes.txt"));
        assertEquals(text, Files.readString(file));
    }

    @Test
    void interruptedThread_canStillWrite() throws FencedException {
        Store store = fixtures.closing(JdbcStore.file(directory.resolve("db")));
        Thread.currentThread().interrupt();
        try {
            assertEquals(1, write(store.lease(LONG), "s", "a").position());
        } finally {
            assertTrue(Thread.interrupted());
        }
        assertEquals(1, store.identities().size());
        store.lease(LONG);
        assertEquals(2, store.identities().size(), "the first lease still shows that its holder runs");
    }

    @Test
    void closedStore_refusesCalls() {
        Store store = JdbcStore.file(directory.resolve("db"));
        Lease lease = store.lease(LONG);
        store.close();
        assertThrows(StoreException.class, () -> store.read("s", 0));
        assertThrows(StoreException.class, () -> write(lease, "s", "a"));
    }

    @Test
    void missingDriver_isNamed() throws Exception {
        URL[] ours = Stream.of(JdbcStore.class, Store.class, Replica.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        assertNotNull(DriverManager.getDriver("jdbc:sqlite:"), "drivers are loaded, but not for this loader");
        try (URLClassLoader loader = new URLClassLoader(ours, ClassLoader.getPlatformClassLoader())) {
            Method file = loader.loadClass(JdbcStore.class.getName()).getMethod("file", Path.class);
            Throwable failure = assertThrows(
                            InvocationTargetException.class, () -> file.invoke(null, directory.resolve("db")))
                    .getCause();
            assertTrue(failure.getMessage().contains("org.xerial:sqlite-jdbc"), failure::toString);
        }
    }

    @Test
    void otherDatabase_isRefusedByName() {
        JdbcDataSource other = new JdbcDataSource();
        other.setURL("jdbc:h2:mem:");
        JdbcStore store = fixtures.closing(JdbcStore.of(other));
        assertTrue(assertThrows(IllegalStateException.class, store::createSchema)
                .getMessage()
                .contains("the database is H2"));
        assertThrows(IllegalStateException.class, () -> store.lease(LONG));
    }
}
