// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.ScannedFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A storage under the rules of Windows, while a virus scanner holds its files. */
@Timeout(300)
final class HeldFilesTest {

    private static final Disk WINDOWS = new Disk() {
        @Override
        public boolean isWindows() {
            return true;
        }
    };

    private final ScannedFiles files = new ScannedFiles();

    @TempDir
    Path home;

    private Replica open() {
        return Replica.builder("eu")
                .storage(DurableStorage.open(files.of(home), Durability.POWER_LOSS, WINDOWS))
                .open();
    }

    private void orderTwice() {
        try (Replica replica = open()) {
            replica.counter("orders").increment();
            replica.checkpoint();
            replica.counter("orders").increment();
        }
    }

    private long storedOrders() {
        try (Replica replica = open()) {
            return replica.counter("orders").value();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"state", "state-unfinished", "snapshot-unfinished", "snapshot-[0-9]+", "journal-[0-9]+"})
    void fileThatIsHeldBriefly_onlyDelaysTheStorage(String names) throws IOException {
        files.hold(names, 2);
        orderTwice();
        Files.write(home.resolve("state-unfinished"), new byte[1]); // as after a kill
        Files.write(home.resolve("snapshot-unfinished"), new byte[1]);
        orderTwice();
        assertEquals(4, storedOrders());
    }

    @Test
    void interruptedThread_waitsToo_andStaysInterrupted() {
        files.hold("state|snapshot-unfinished", 2);
        Thread.currentThread().interrupt();
        try {
            orderTwice();
        } finally {
            assertTrue(Thread.interrupted());
        }
        assertEquals(2, storedOrders());
    }

    @Test
    void renamedFile_isFlushedOnce_whereItsDirectoryCannotBe() throws IOException {
        Path from = files.of(Files.createFile(home.resolve("new")));
        WINDOWS.rename(from, from.resolveSibling("state"));
        WINDOWS.forceDirectory(files.of(home));
        assertEquals(List.of("rename new state", "write state"), files.changes());
    }

    /* Each takes the four seconds for which a refused call is repeated. */
    static List<String> filesThatStayHeld() {
        return Scale.isFull() ? List.of("state", "state-unfinished") : List.of("state");
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("filesThatStayHeld")
    void fileThatStaysHeld_isNamedWithTheLikelyCause_andNothingIsLost(String name) {
        Replica replica = open();
        replica.counter("orders").increment();
        files.hold(name, Integer.MAX_VALUE);
        String message =
                assertThrows(UncheckedIOException.class, replica::close).getMessage();
        assertTrue(message.contains(home.resolve(name) + " is probably held"), message);
        assertTrue(message.contains("virus scanner"), message);
        assertFalse(message.contains("check the disk"), message);
        files.hold(name, 0);
        assertEquals(1, storedOrders());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void directoryWithoutPermission_isNamedAsThat_andNothingIsLost() throws IOException {
        orderTwice();
        Files.write(home.resolve("snapshot-unfinished"), new byte[1]); // as after a kill
        files.forbid(home.getFileName().toString());
        String message = assertThrows(UncheckedIOException.class, this::open).getMessage();
        assertTrue(message.contains("permission denied"), message);
        assertFalse(message.contains("another program"), message);
        files.forbid("");
        assertEquals(2, storedOrders());
    }

    @Test
    void remedyForAMissingPermission_doesNotBlameTheDisk() {
        IOException denied = new AccessDeniedException("journal-2");
        assertEquals("check the permissions", Failures.remedy(denied));
        assertEquals("check the permissions", Failures.remedy(Failures.ofWriting(home, 1, denied)));
        assertEquals(
                "check the disk, and whether the process has run out of file handles",
                Failures.remedy(new IOException("Input/output error")));
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void realHandleOfAReader_onlyDelaysTheClose() throws Exception {
        Replica replica =
                Replica.builder("eu").storage(DurableStorage.open(home)).open();
        replica.counter("orders").increment();
        FutureTask<?> closing = new FutureTask<>(replica::close, null);
        Thread closer = new Thread(closing);
        try (InputStream reader = new FileInputStream(home.resolve("state").toFile())) { // it does not share deletion
            assertTrue(reader.read() >= 0);
            closer.start();
            Await.until("the close waits", () -> closing.isDone() || closer.getState() == Thread.State.TIMED_WAITING);
        }
        closing.get();
        try (DurableStorage storage = DurableStorage.open(home)) {
            assertTrue(storage.report().cleanlyClosed());
        }
    }
}
