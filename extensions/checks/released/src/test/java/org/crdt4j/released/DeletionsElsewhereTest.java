// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.DeletionsProgram.ANN;
import static org.crdt4j.released.DeletionsProgram.CYD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.SocketServer;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.testing.Jvm;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A device deletes a document, or a job in another JVM that has no {@code crdt-yjs}, of today or of 1.4.0. */
@Tag("slow")
final class DeletionsElsewhereTest {
    private static final String NAME = "notes";
    private static final String SPACE = "doc/" + NAME;

    private Path file;
    private Spaces spaces;
    private YServer server;

    /** The job, which uses only {@code crdt-spaces} and {@code crdt-jdbc}. */
    static final class Job {
        private Job() {}

        public static void main(String[] arguments) {
            try (Spaces spaces = Spaces.builder("job")
                    .store(JdbcStore.file(Path.of(arguments[0])))
                    .open()) {
                spaces.space(SPACE).delete();
            }
        }
    }

    @BeforeEach
    void writeTheDocument(@TempDir Path directory) {
        file = directory.resolve("editors.db");
        spaces = Spaces.builder("server").store(JdbcStore.file(file)).open();
        server = YServer.builder(spaces).start();
        Waiting.forResult(
                spaces.space(SPACE).confirm(() -> server.document(NAME).apply(ANN.encode())));
    }

    @AfterEach
    void close() {
        server.close();
        spaces.close();
    }

    private void runWithoutYjs(Jvm jvm) throws Exception {
        ProcessBuilder builder = jvm.process(file.toString());
        List<String> command = builder.command();
        int index = command.indexOf("-cp") + 1;
        command.set(
                index,
                Stream.of(command.get(index).split(File.pathSeparator))
                        .filter(entry -> !entry.contains("crdt-yjs"))
                        .collect(Collectors.joining(File.pathSeparator)));
        Process job = builder.start();
        try {
            assertEquals(0, Waiting.forResult(job.onExit()).exitValue());
        } finally {
            job.destroyForcibly();
        }
    }

    @Test
    void nameThatAJobHasDeleted_isClosedToEditors_untilItsDeletionsAreForgotten() throws Exception {
        runWithoutYjs(Jvm.of(Job.class));

        assertFalse(LocalCopies.isAdmitted(server.port(), NAME, ANN, false), "the old copy, read late");
        assertFalse(LocalCopies.isAdmitted(server.port(), NAME, new YDocument(), true), "a new page");
        assertEquals(
                "",
                server.document(NAME).read(document -> document.text("notes").value()));

        server.editors().forgetDeletions(NAME);
        assertTrue(LocalCopies.isAdmitted(server.port(), NAME, CYD, false), "a new page");
    }

    @Test
    void documentThatADeviceHasDeleted_refusesItsCopies_andAdmitsANewPage() {
        try (SpaceEndpoint endpoint = SpaceEndpoint.builder(
                                spaces, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                        .build();
                SocketServer socket =
                        SocketServer.builder().endpoint("/", endpoint).start();
                Spaces device = Spaces.builder("ann")
                        .store(new MemoryStore())
                        .server(URI.create("ws://127.0.0.1:" + socket.port() + "/"), () -> "ann")
                        .open()) {
            ReplicatedYDocument document = ReplicatedYDocument.of(device.space(SPACE), "document");
            Waiting.untilEqual(
                    "by Ann",
                    () -> document.read(content -> content.text("notes").value()));
            document.delete();
            Waiting.untilEqual(1L, () -> server.document(NAME).generation());
        }

        assertFalse(LocalCopies.isAdmitted(server.port(), NAME, ANN, false), "the old copy, read late");
        assertTrue(
                LocalCopies.isAdmitted(server.port(), NAME, CYD, true), "a page that has written before it connects");
    }

    @Test
    @Tag("older")
    void nameThatAJobOf140HasDeleted_canBeUsedAgain() throws Exception {
        runWithoutYjs(Jvm.of(Job.class).preferring(ReleasedVersion.V1_4_0.jars()));

        assertFalse(LocalCopies.isAdmitted(server.port(), NAME, ANN, true), "the old copy, read early");
        assertTrue(LocalCopies.isAdmitted(server.port(), NAME, CYD, false), "a new page");
    }
}
