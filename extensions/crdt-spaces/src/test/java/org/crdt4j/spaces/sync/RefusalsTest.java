// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.document.Kind.TEXT;
import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.MergeAs;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A server refuses no more than it has to, says why, and counts it. */
final class RefusalsTest {

    private record Badge(String name) {}

    private static final Codec WITH_BADGES =
            Codec.builder().register(Badge.class, 100).build();
    private static final int FULL = 200_000;

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final List<Spaces> apps = new ArrayList<>();

    @AfterEach
    void close() {
        apps.forEach(Spaces::close);
        devices.close();
    }

    private Server server(UnaryOperator<SpaceEndpoint.Builder<String>> limits) {
        return devices.server(database, builder -> builder, limits);
    }

    private Spaces newerApp(Cable cable) {
        Spaces app = Spaces.builder("newer")
                .store(new MemoryStore())
                .codec(WITH_BADGES)
                .server(cable, () -> "ann")
                .patience(Processes.LONG)
                .open();
        apps.add(app);
        return app;
    }

    private static void send(Space space, Runnable changes) {
        done(space.sync().confirm(changes));
    }

    private static void assertRefused(Space space, Runnable changes) {
        assertThrows(CompletionException.class, () -> send(space, changes));
    }

    private static List<Kind> reasonsOn(Cable cable) {
        return cable.frames.stream()
                .filter(Frame.Reason.class::isInstance)
                .map(frame -> ((Frame.Reason) frame).reason().kind())
                .distinct()
                .toList();
    }

    private static long count(Server server, Kind kind) {
        return server.endpoint().refusals().getOrDefault(kind, -1L);
    }

    private static void fill(Space space, int tenKilobytes) {
        stored(space, () -> {
            for (int file = 0; file < tenKilobytes; file++) {
                space.<Integer, String>map("files").put(file, file + "f".repeat(10_000));
            }
        });
    }

    @Test
    void anOutageOfTheLoginServiceIsCounted() {
        Authenticator<String> unreachable = (token, handshake) -> {
            throw new IllegalStateException("the login service does not answer");
        };
        try (Spaces spaces = Spaces.builder("server").store(database).open();
                SpaceEndpoint endpoint = SpaceEndpoint.builder(spaces, unreachable, (user, space) -> Access.WRITE)
                        .build()) {
            newerApp(new Cable(endpoint)).space("notes").set("lines").add("one");
            Line.until(() -> endpoint.refusals().get(Kind.SERVER_CANNOT_STORE) > 0);
            assertEquals(0, endpoint.refusals().get(Kind.LOGIN_NEEDED));
        }
    }

    @Test
    void aFullSpaceTakesRemovalsOfEveryKindAndThenAdditions() {
        Server server = server(limits -> limits.maxSpaceBytes(FULL));
        Space there = server.space("drive");
        there.text("note").append("some words");
        there.<String>set("tags").add("old");
        there.<String>movableList("order").add("first");
        there.document("about").update(about -> about.at("owner").assign("ann"));
        fill(there, 60);
        Device ann = devices.device("ann", server);
        Space drive = ann.synced("drive");

        send(drive, () -> drive.text("note").delete(2, 3));
        send(drive, () -> drive.set("tags").remove("old"));
        send(drive, () -> drive.movableList("order").remove(0));
        send(drive, () -> drive.document("about").delete());
        send(drive, () -> drive.map("files").remove(0));
        assertEquals(0, count(server, Kind.LIMIT));

        assertRefused(drive, () -> drive.<Integer, String>map("files").put(-1, "one more"));
        assertEquals(List.of(Kind.LIMIT), reasonsOn(ann.cable()));
        send(drive, () -> {
            for (int file = 1; file < 55; file++) {
                drive.map("files").remove(file);
            }
        });
        send(drive, () -> drive.text("note").append("!"));
        assertEquals(
                Set.of(-1, 55, 56, 57, 58, 59), there.map("files").snapshot().keySet());
        assertEquals("soe words!", there.text("note").toString());
    }

    @Test
    void recordsThatTheServerHasReadCountAsMemoryButDoNotFillASpace() {
        record Essay(@MergeAs(TEXT) String text) {}
        Server server = server(limits -> limits.maxSpaceBytes(FULL));
        Space there = server.space("drive");
        done(there.confirm(() -> there.document("essay").write(new Essay("a".repeat((int) (FULL * 0.25))))));
        Space drive = devices.device("ann", server).synced("drive");
        send(drive, () -> drive.set("tags").add("draft"));
        long memory = server.process().spaces().stats().memory();

        record Copy(@MergeAs(TEXT) String text) {}
        assertEquals(
                there.document("essay").read(Essay.class).text(),
                there.document("essay").read(Copy.class).text());

        assertTrue(server.process().spaces().stats().memory() > memory + FULL / 4);
        send(drive, () -> drive.set("tags").add("read"));
        assertEquals(0, count(server, Kind.LIMIT));
    }

    @Test
    void aLargeValueThatIsNotMeasuredYetGetsNoUploadToAnotherSpaceRefused() {
        Server server = devices.server(database, builder -> builder.memory(2 << 20), limits -> limits);
        Space notes = devices.device("ann", server).synced("notes");
        Space album = server.space("album");
        List<Long> refusals = new CopyOnWriteArrayList<>();
        Subscription listener = album.<String, String>map("photos").onChange(change -> {
            CompletableFuture<Void> upload =
                    notes.sync().confirm(() -> notes.set("tags").add("draft"));
            until(() -> upload.isDone() || count(server, Kind.SERVER_CANNOT_STORE) > 0);
            refusals.add(count(server, Kind.SERVER_CANNOT_STORE));
        });
        stored(album, () -> album.<String, String>map("photos").put("beach", "A".repeat(150_000)));
        listener.close();
        assertEquals(List.of(0L), refusals);
    }

    @Test
    void tracesCannotFillASpaceFarBeyondItsLimit() {
        Server server = server(limits -> limits.maxSpaceBytes(FULL));
        fill(server.space("drive"), 25);
        Space drive = devices.device("ann", server).synced("drive");
        assertThrows(CompletionException.class, () -> {
            for (int key = 0; key < 60; key++) {
                String name = key + "k".repeat(10_000);
                send(
                        drive,
                        () -> drive.update(tx -> {
                            tx.<String, String>map("traces").put(name, "value");
                            tx.map("traces").remove(name);
                        }));
            }
        });
    }

    @Test
    void aSpaceThatDoesNotGrowIsNeverFull() {
        Server server = server(limits -> limits.maxSpaceBytes(2 * FULL));
        fill(server.space("drive"), 25);
        Space drive = devices.device("ann", server).synced("drive");
        for (int edit = 0; edit < 60; edit++) {
            String text = "n".repeat(500 + edit);
            send(drive, () -> drive.<String>register("note").assign(text));
        }
        assertEquals(0, count(server, Kind.LIMIT));
    }

    @Test
    void onlySpacesWithContentCountAgainstTheLimit() {
        Server server = server(limits -> limits.maxSpaces(2));
        Device ann = devices.device("ann", server);
        for (int day = 0; day < 5; day++) {
            ann.synced("day/" + day);
        }
        for (String name : List.of("one", "two")) {
            send(ann.space(name), () -> ann.space(name).counter("n").increment());
        }
        ann.space("three").counter("n").increment();
        ann.await("three", SyncStatus.State.OFFLINE);
        assertEquals(0, server.space("three").counter("n").value());
        assertTrue(count(server, Kind.LIMIT) > 0);

        server.space("one").delete();
        until(() -> {
            ann.cable().fire(delay -> delay.toSeconds() < 10);
            return server.space("three").counter("n").value() == 1;
        });
    }

    @Test
    void aRemovedValueOfAnUnknownClassIsNotSent() {
        Server server = devices.server(database);
        Cable cable = new Cable(server.endpoint());
        Space board = newerApp(cable).space("board");
        assertRefused(board, () -> board.set("badges").add(new Badge("gold")));
        assertEquals(List.of(Kind.CONFLICTING_CLASSES), reasonsOn(cable));
        assertTrue(count(server, Kind.CONFLICTING_CLASSES) > 0);

        send(board, () -> {
            board.set("badges").remove(new Badge("gold"));
            board.<String>set("badges").add("plain");
        });
        assertEquals(Set.of("plain"), server.space("board").set("badges").elements());
    }

    @Test
    void theChangesOfAReaderAreCountedOnceAndLogged() {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("org.crdt4j.spaces");
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord entry) {
                if (entry.getLevel().equals(Level.WARNING) && entry.getMessage().contains("'reader'")) {
                    warnings.add(entry.getMessage());
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(handler);
        try {
            Server server = devices.server(database);
            devices.access.put("reader news", Access.READ);
            Space news = devices.device("reader", server).synced("news");
            for (int edit = 1; edit <= 2; edit++) {
                assertRefused(news, () -> news.counter("n").increment());
                stored(
                        server.space("news"),
                        () -> server.space("news").counter("issues").increment());
                int issues = edit;
                until(() -> news.counter("issues").value() == issues);
                assertEquals(edit, count(server, Kind.READ_ONLY));
            }
        } finally {
            logger.removeHandler(handler);
        }
        assertEquals(
                List.of("the server has refused a request for space 'news' of user 'reader' (READ_ONLY, refusal 1 of"
                        + " this kind): the user has changed a space that is read-only"),
                warnings);
    }

    @Test
    void refusedTokensAndSpacesAreCounted() {
        Server server = devices.server(database);
        devices.expired.add("eve");
        devices.access.put("ann secret", Access.NONE);
        devices.device("eve", server);
        devices.device("ann", server).await("secret", SyncStatus.State.DENIED);
        until(() -> count(server, Kind.LOGIN_NEEDED) > 0);
        assertTrue(count(server, Kind.NO_ACCESS) > 0);
        assertEquals(0, count(server, Kind.OTHER));
    }

    @Test
    void aClientHearsThatItsUploadWaitsForTheDatabase() {
        Server server = devices.server(database);
        Device ann = devices.device("ann", server);
        Space list = ann.synced("list");
        Line.Held commit = server.process().line().holdCommitOfChanges();
        CompletableFuture<Void> sent =
                list.sync().confirm(() -> list.counter("n").increment());
        commit.awaitArrival();
        server.tick(Duration.ofSeconds(3));
        until(() -> ann.status("list").reason().equals("the server is waiting for its database"));
        assertEquals(List.of(Kind.SERVER_CANNOT_STORE), reasonsOn(ann.cable()));
        assertFalse(sent.isDone());

        commit.resume();
        done(sent);
        assertEquals("", ann.await("list", SyncStatus.State.STORED).reason());
    }

    @Test
    void theAccessRuleIsAskedOnceForAnUploadAndRevocationStillHolds() {
        AtomicInteger questions = new AtomicInteger();
        Spaces spaces = devices.server(database).process().spaces();
        try (SpaceEndpoint endpoint = SpaceEndpoint.<String>builder(
                        spaces, (token, handshake) -> Optional.of(token), (user, space) -> {
                            questions.incrementAndGet();
                            return devices.access.getOrDefault(user, Access.WRITE);
                        })
                .build()) {
            Device ann = devices.device(() -> "ann", new Cable(endpoint), new MemoryStore());
            Space list = ann.synced("list");
            send(list, () -> list.counter("n").increment());
            ann.await("list", SyncStatus.State.STORED);
            questions.set(0);
            for (int edit = 0; edit < 10; edit++) {
                send(list, () -> list.counter("n").increment());
                ann.await("list", SyncStatus.State.STORED);
            }
            assertEquals(10, questions.get());

            devices.access.put("ann", Access.NONE);
            assertRefused(list, () -> list.counter("n").increment());
            assertEquals(11, spaces.space("list").counter("n").value());
        }
    }
}
