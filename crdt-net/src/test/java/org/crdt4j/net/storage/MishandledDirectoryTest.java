// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Other programs cut the files of a storage, hold them, or leave its killed process in the process table. */
@Timeout(300)
final class MishandledDirectoryTest {

    @TempDir
    Path home;

    private Replica open() {
        return Replica.builder("eu").storage(DurableStorage.open(home)).open();
    }

    @Test
    void obsoleteFileThatCannotBeDeleted_stopsNothing_andGoesLater() throws IOException {
        try (Replica replica = open()) {
            replica.checkpoint();
        }
        Path obsolete = new Directory(home).snapshot(1);
        Path obstacle = Files.createDirectories(obsolete.resolve("obstacle"));
        try (CapturedLog log = new CapturedLog();
                Replica replica = open()) {
            replica.counter("orders").increment();
            assertFalse(log.with(obsolete.toString(), "cannot be deleted").isEmpty(), log::toString);
            Files.delete(obstacle);
            replica.checkpoint();
            assertFalse(Files.exists(obsolete));
        }
    }

    /* The shell replaces itself by cat, which never asks how its child has ended. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void killedProcessThatItsParentHasNotReaped_doesNotHoldTheDirectory() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process parent = new ProcessBuilder(List.of(
                        "sh",
                        "-c",
                        "exec 3<&0; \"$@\" <&3 & exec cat",
                        "sh",
                        java,
                        "-cp",
                        System.getProperty("java.class.path"),
                        HoldingProcess.class.getName(),
                        home.toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertEquals('r', parent.getInputStream().read());
            ProcessHandle holder = parent.children().findFirst().orElseThrow();
            holder.destroyForcibly();
            Path status = Path.of("/proc/" + holder.pid() + "/status");
            Await.until(
                    "the process is a zombie",
                    () -> Files.readString(status).matches("(?s).*State:\tZ.*Threads:\t1\n.*"));
            try (Replica replica = open()) {
                assertTrue(replica.parts().isOpen());
            }
        } finally {
            parent.destroyForcibly();
        }
    }
}
