// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.socket.SocketConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Since 2.0.0, a device stores which initial content was refused, which entries of its snapshot have returned after a revocation, and its
 * queue before a held-back change lost content. {@link #main} wrote the files with the jars of that release, and was started like {@link
 * DevicesProgram}. Never change them.
 */
@Tag("slow")
final class StoredQueueMarksTest {
    @TempDir
    Path directory;

    private JobsApp app;

    public static void main(String[] arguments) {
        try (JobsApp app = new JobsApp(Path.of(arguments[0]))) {
            app.strictServer();
            refuseInitialContent(app);
            removeFromAHeldBackChange(app);
            returnAfterARevocation(app);
        }
    }

    /** The rule refuses Ann's initial job, so her edit of it is held back. */
    private static void refuseInitialContent(JobsApp app) {
        try (Spaces ann = app.offline("ann")) {
            ann.space("ann").initialize(all -> all.document("job/1").write(JobsApp.ROOF));
            ann.space("ann").document("job/1").update(job -> job.at("title").assign("New roof"));
        }
        try (Spaces ann = app.online("ann")) {
            send(ann.space("ann"));
        }
    }

    /** Bob's tags are held back with a photo. His removals go ahead of them, but the server sees none before the app ends. */
    private static void removeFromAHeldBackChange(JobsApp app) {
        try (Spaces bob = app.online("bob")) {
            Space space = bob.space("bob");
            space.update(all -> {
                all.map("attachments").put("first", JobsApp.photo(1));
                all.set("tags").addAll(List.of("beach", "rain"));
            });
            send(space);
        }
        try (Spaces bob = app.offline("bob")) {
            Space space = bob.space("bob");
            space.set("tags").remove("rain");
            space.update(all -> {
                all.set("tags").remove("beach");
                all.document("job/1").update(job -> job.at("price").assign(1L));
            });
        }
        CompletableFuture<Void> upload = new CompletableFuture<>();
        try (Spaces bob = app.device(
                "bob",
                (token, session) -> app.network()
                        .connect(token, session)
                        .thenApply(connection -> withoutUploads(connection, upload)))) {
            assertEquals(Set.of(), bob.space("bob").set("tags").snapshot());
            Waiting.forResult(upload);
        }
    }

    private static SocketConnection withoutUploads(SocketConnection connection, CompletableFuture<Void> dropped) {
        return new SocketConnection() {
            @Override
            public void send(byte[] message) {
                if (Frames.decode(message) instanceof Frame.Sync sync && sync.upload().length > 0) {
                    dropped.complete(null);
                } else {
                    connection.send(message);
                }
            }

            @Override
            public long queuedBytes() {
                return connection.queuedBytes();
            }

            @Override
            public void close(int code, String reason) {
                connection.close(code, reason);
            }
        };
    }

    /** Cyd's water returns after a revocation and is held back. So is the wine that has replaced her later tea. */
    private static void returnAfterARevocation(JobsApp app) {
        try (Spaces cyd = app.online("cyd")) {
            send(cyd.space("cyd"));
        }
        try (Spaces cyd = app.offline("cyd")) {
            cyd.space("cyd").update(all -> {
                all.map("attachments").put("first", JobsApp.photo(1));
                all.multiValueRegister("drink").assign("water");
            });
        }
        app.revoke("cyd");
        try (Spaces cyd = app.online("cyd")) {
            Space space = cyd.space("cyd");
            Waiting.until(
                    "the revocation",
                    () -> !cyd.sync().setAside().isEmpty()
                            && space.plainValue("rounds").isEmpty());
            space.multiValueRegister("drink").assign("tea");
            space.update(all -> {
                all.register("cover").assign(JobsApp.photo(2));
                all.multiValueRegister("drink").assign("wine");
                all.document("job/1").update(job -> job.at("price").assign(1L));
            });
        }
        app.grantAll();
        try (Spaces cyd = app.online("cyd")) {
            Space space = cyd.space("cyd");
            send(space);
            long before = cyd.stats().snapshots();
            Waiting.until("a snapshot", () -> {
                space.register("draft").assign(Arrays.copyOf(JobsApp.photo(0), 30_000));
                send(space);
                return cyd.stats().snapshots() > before;
            });
        }
    }

    /** Waits until a further change is stored, which follows all that can go ahead. */
    private static void send(Space space) {
        Waiting.forResult(space.sync().confirm(() -> space.counter("rounds").increment()));
    }

    @BeforeEach
    void unpack() throws IOException {
        app = new JobsApp(directory);
        Recordings.unzip("2.0.0-queues.zip", directory);
    }

    @AfterEach
    void close() {
        app.close();
    }

    @Test
    void editOfRefusedInitialContent_isNotOvertaken_andArrivesWithItAtAServerWithoutTheRule() {
        try (JobsApp strict = new JobsApp(directory)) {
            Space stored = strict.strictServer().space("ann");
            try (Spaces offline = strict.offline("ann")) {
                offline.space("ann")
                        .document("job/1")
                        .update(job -> job.at("note").assign("urgent"));
            }
            send(strict.online("ann").space("ann"));
            assertEquals(Map.of(), stored.document("job/1").toMap());
        }

        Space stored = app.lenientServer().space("ann");
        Spaces ann = app.online("ann");
        send(ann.space("ann"));
        Waiting.untilEqual(List.of(), ann.sync()::setAside);
        assertEquals(
                new JobsApp.Job("New roof", 100, JobsApp.ROOF.lines()),
                stored.document("job/1").read(JobsApp.Job.class));
        assertEquals("urgent", stored.document("job/1").toMap().get("note"));
    }

    @Test
    void ofTwoRemovalsFromAHeldBackChange_onlyTheAcceptedOneCounts() {
        Space stored = app.serverWithOnlyTheRule().space("bob");
        Space space = app.online("bob").space("bob");
        send(space);

        Waiting.untilEqual(Set.of("beach"), () -> stored.set("tags").snapshot());
        assertArrayEquals(
                JobsApp.photo(1),
                stored.<String, byte[]>map("attachments").get("first").orElseThrow());
    }

    @Test
    void workThatHasReturned_removesNoLaterWriteInThePlaceOfARefusedOne() {
        Space stored = app.serverWithOnlyTheRule().space("cyd");
        Space space = app.online("cyd").space("cyd");
        send(space);

        Waiting.untilEqual(
                Set.of("water", "tea"),
                () -> Set.copyOf(stored.multiValueRegister("drink").values()));
    }
}
