// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The lock leaves its file readable, and still excludes the releases that lock the whole file. */
@Timeout(300)
final class DirectoryLockTest {
    /* Only the lock of the operating system gives these words. A refusal by the text of the file names a process ID. */
    private static final String LOCKED = "in use by another process";

    private final List<Process> processes = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void killProcesses() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void textOfTheFile_isNotLocked() throws IOException {
        Process holder = start(List.of());
        assertNotNull(nextLine(holder));
        assertEquals("open", nextLine(holder));
        Path file = directory.resolve(DirectoryLock.NAME);
        assertTrue(Files.readString(file).startsWith(holder.pid() + " "));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            assertNull(channel.tryLock(), "a part of the file is locked");
            assertNotNull(channel.tryLock(0, 1 << 30, false), "even a large buffer reaches no locked byte");
        }
    }

    @Test
    @Tag("slow")
    void releasedProcess_excludesThisOne() throws Exception {
        assertEquals("open", openWith(ReleasedVersion.last()));
        var refusal = assertThrows(IllegalStateException.class, () -> DurableStorage.open(directory));
        assertTrue(refusal.getMessage().contains(LOCKED), refusal::getMessage);
        killProcesses();
        DurableStorage.open(directory).close();
    }

    @Test
    @Tag("slow")
    void thisProcess_excludesAReleasedOne() throws IOException {
        DurableStorage storage = DurableStorage.open(directory);
        try {
            String answer = openWith(ReleasedVersion.last());
            assertTrue(answer.contains(LOCKED), answer);
        } finally {
            storage.close();
        }
        assertEquals("open", openWith(ReleasedVersion.last()));
    }

    private String openWith(ReleasedVersion release) throws IOException {
        Process process = start(release.jars());
        String library = nextLine(process);
        assertTrue(library.endsWith("/" + release + "/crdt-net.jar"), library);
        return nextLine(process);
    }

    private Process start(List<Path> jars) throws IOException {
        Process process = Jvm.of(OpeningProcess.class)
                .options("-Xmx64m")
                .preferring(jars)
                .process(directory.toString())
                .start();
        processes.add(process);
        return process;
    }

    private static String nextLine(Process process) throws IOException {
        return process.inputReader(UTF_8).readLine();
    }
}
