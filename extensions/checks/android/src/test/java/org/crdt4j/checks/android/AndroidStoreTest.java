// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import android.database.sqlite.SQLiteDatabase;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.android.AndroidStore;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.testkit.store.StoreLaws;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.robolectric.RobolectricTestRunner;

/** The store on Android's classes of API 26 and Robolectric's native SQLite. */
@RunWith(RobolectricTestRunner.class)
public class AndroidStoreTest {

    private static final Duration LONG = Duration.ofHours(1);

    @Rule
    public final TemporaryFolder folder = new TemporaryFolder();

    private File file;

    @Before
    public void name() {
        file = new File(folder.getRoot(), "databases/spaces.db");
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static Store.Head append(Store store, String space, byte[]... changes) throws FencedException {
        List<Change> all = new ArrayList<>();
        for (byte[] data : changes) {
            all.add(new Change(space, data));
        }
        Store.Lease lease = store.lease(LONG);
        Store.Head head = lease.append(List.of(new Append(space, 0, all))).get(space);
        lease.release();
        return head;
    }

    private void change(String sql) {
        try (SQLiteDatabase database = SQLiteDatabase.openOrCreateDatabase(file, null)) {
            database.execSQL(sql);
        }
    }

    private void assertRefused(String reason) {
        String message = assertThrows(StoreException.class, () -> AndroidStore.file(file))
                .getMessage();
        assertTrue(message, message.contains(reason));
    }

    @Test
    public void laws_hold() {
        AtomicInteger files = new AtomicInteger();
        StoreLaws.of(() -> AndroidStore.file(new File(folder.getRoot(), files.incrementAndGet() + ".db")))
                .check();
    }

    @Test
    public void valuesAboveACursorsWindow_areKept() throws FencedException {
        byte[][] values = {noise(32 << 10), noise((32 << 10) + 1), noise(256 << 10), noise(5_000_001)};
        try (Store store = AndroidStore.file(file)) {
            append(store, "log", values);
            store.snapshot("state", append(store, "state", noise(1)), noise(20_000_000));
            store.mark("state", 0, "mark", null, Map.of("mark", noise(3_000_000)));
        }
        try (Store store = AndroidStore.file(file)) {
            assertArrayEquals(
                    values,
                    store.read("log", 0).entries().stream()
                            .map(Store.Entry::data)
                            .toArray(byte[][]::new));
            assertArrayEquals(
                    noise(20_000_000), store.read("state", 0).snapshot().data());
            assertEquals(20_000_000, store.size("state"));
            assertEquals((320 << 10) + 5_000_002, store.size("log"));
            assertArrayEquals(noise(3_000_000), store.mark("state", "mark"));
        }
    }

    @Test
    public void logAboveACursorsWindow_isReadWhole() throws FencedException {
        byte[][] values = new byte[400][];
        for (int index = 0; index < values.length; index++) {
            values[index] = noise(index % 3 == 0 ? index : 30_000 + index);
        }
        try (Store store = AndroidStore.file(file)) {
            append(store, "log", values);
            assertArrayEquals(
                    values,
                    store.read("log", 0).entries().stream()
                            .map(Store.Entry::data)
                            .toArray(byte[][]::new));
        }
    }

    @Test
    public void replacedAndDeletedValues_leaveTheFile() throws Exception {
        try (Store store = AndroidStore.file(file)) {
            append(store, "space", "a secret".getBytes(StandardCharsets.UTF_8));
            for (int round = 0; round < 3; round++) {
                store.snapshot("space", append(store, "space", noise(1_000_000)), noise(1_000_000));
                store.mark("space", 0, "none", null, Map.of("mark", noise(1_000_000)));
            }
            assertTrue(file.length() + " bytes", file.length() < 3_000_000);
            store.delete("space");
            assertTrue(file.length() + " bytes", file.length() < 100_000);
            for (File each : file.getParentFile().listFiles((directory, name) -> !name.endsWith("-lock"))) {
                assertFalse(Files.readString(each.toPath(), StandardCharsets.ISO_8859_1)
                        .contains("a secret"));
            }
        }
    }

    @Test
    public void namesThatSqliteWouldChange_areKept() throws FencedException {
        List<String> names = List.of("a", "\uFEFFa", "\uFFFEa", "\uFFFF", "\uD83D\uDE00");
        try (Store store = AndroidStore.file(file)) {
            for (String name : names) {
                append(store, name, noise(1));
                assertEquals(name, store.read(name, 0).entries().get(0).author());
            }
            assertEquals(names, store.list("", "", 9));
        }
    }

    @Test
    public void failedCommit_writesNothing() throws FencedException {
        AndroidStore.file(file).close();
        change(
                "create trigger fails before insert on change when new.pos = 2 begin select raise(rollback, 'no room'); end");
        try (Store store = AndroidStore.file(file)) {
            String message = assertThrows(StoreException.class, () -> append(store, "space", noise(99_000), noise(1)))
                    .getMessage();
            assertTrue(message, message.contains("no room"));
            assertEquals(new Store.Log(Store.Head.NONE, null, List.of()), store.read("space", 0));
            assertEquals(1, append(store, "space", noise(1)).position());
        }
    }

    @Test
    public void eachOpening_hasANewIdentity_andKnowsThoseThatHaveWritten() throws FencedException {
        long first;
        try (Store store = AndroidStore.file(file)) {
            append(store, "space", noise(1));
            first = store.lease(LONG).identity();
            store.lease(LONG).release();
        }
        try (Store store = AndroidStore.file(file)) {
            assertEquals(List.of(first), List.copyOf(store.identities()));
            store.leaseIfEnded(first, LONG).orElseThrow().release();
            assertNotEquals(first, store.lease(LONG).identity());
        }
    }

    @Test
    public void secondOpening_isRefused_andLeavesTheLock() throws Exception {
        try (Store store = AndroidStore.file(file)) {
            assertRefused("already open in this process");
            assertThrows(StoreException.class, () -> AndroidStore.file(new File(file, "../spaces.db")));
            assertNull(store.mark("space", "mark"));
            otherProcess("refused").destroyForcibly().waitFor();
        }
    }

    @Test
    public void fileOfAnotherProcess_isRefused_untilThatIsKilled() throws Exception {
        AndroidStore.file(file).close();
        Process other = otherProcess("locked");
        try {
            assertRefused("open in another process");
        } finally {
            other.destroyForcibly().waitFor();
        }
        AndroidStore.file(file).close();
    }

    private Process otherProcess(String answer) throws IOException {
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        "target/test-classes",
                        FileHolder.class.getName(),
                        file.getPath())
                .redirectErrorStream(true)
                .start();
        assertEquals(answer, other.inputReader().readLine());
        return other;
    }

    @Test
    public void damagedFile_isRefused_andStays() throws IOException {
        AndroidStore.file(file).close();
        Files.write(file.toPath(), noise(9_000));
        assertRefused(file.getName());
        assertArrayEquals(noise(9_000), Files.readAllBytes(file.toPath()));
        assertTrue(file.delete());
        AndroidStore.file(file).close();
    }

    @Test
    public void missingPart_isReported() throws FencedException {
        try (Store store = AndroidStore.file(file)) {
            append(store, "space", noise(1_000_000));
        }
        change("delete from part where start = (select max(start) from part)");
        try (Store store = AndroidStore.file(file)) {
            assertThrows(StoreException.class, () -> store.read("space", 0));
        }
    }

    @Test
    public void otherFiles_areRefused() {
        AndroidStore.file(file).close();
        change("pragma user_version = 2");
        assertRefused("a later version");
        assertTrue(file.delete());
        change("create table notes (text)");
        assertRefused("another database");
        assertThrows(StoreException.class, () -> AndroidStore.file(folder.getRoot()));
    }

    @Test
    public void closedStore_refusesCalls() {
        Store store = AndroidStore.file(file);
        Store.Lease lease = store.lease(LONG);
        store.close();
        store.close();
        assertThrows(StoreException.class, () -> store.read("space", 0));
        assertThrows(StoreException.class, () -> lease.append(List.of()));
    }
}
