// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.sync.SyncException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Screens and jobs share the spaces of an app. */
final class AppSpacesTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private final Devices devices = new Devices();
    private final Devices.Server server = devices.server(new MemoryStore());
    private final Cable cable = new Cable(server.endpoint());
    private final Store file = new MemoryStore();
    private final List<Line> openings = new CopyOnWriteArrayList<>();
    private final AppSpaces app = AppSpaces.of(this::open);
    private volatile Runnable beforeOpening = () -> {};

    private Spaces open() {
        beforeOpening.run();
        assertTrue(openings.stream().allMatch(Line::isClosed), "the file is still open");
        Line line = new Line(file);
        openings.add(line);
        return Spaces.builder("phone")
                .store(line.store())
                .server(cable, () -> "ann")
                .unloadAfter(Duration.ofMillis(1))
                .open();
    }

    @AfterEach
    void close() {
        done(app.whenClosed());
        assertTrue(openings.stream().allMatch(Line::isClosed));
        devices.close();
    }

    private void writeOffline() {
        cable.cut();
        try (OpenSpace open = app.open("list")) {
            done(open.space()).counter("n").increment();
        }
        done(app.whenClosed());
    }

    private static Throwable failureOf(CompletableFuture<?> future) {
        return done(future.handle((result, failure) -> failure));
    }

    @Test
    void users_shareOneOpening_untilTheLastHasLeft() {
        OpenSpace first = app.open("a");
        try (OpenSpace second = app.open("b")) {
            assertSame(done(first.spaces()), done(second.spaces()));
            first.close();
            first.close();
            assertThrows(IllegalStateException.class, first::space);
            until(() -> done(second.spaces()).stats().loaded() == 1);
            done(done(second.space())
                    .sync()
                    .confirm(() -> done(second.space()).counter("n").increment()));
            assertFalse(app.whenClosed().isDone());
        }
        assertEquals(1, openings.size());
    }

    @Test
    void job_sendsTheEditsThatAScreenHasLeftInTheQueue() {
        CompletableFuture<Void> slow = new CompletableFuture<>();
        CompletableFuture<Void> sent;
        try (OpenSpace open = app.open("list")) {
            Space list = done(open.space());
            list.enqueue(() -> done(slow));
            list.enqueue(() -> list.counter("n").increment());
            sent = app.sendAll(LONG);
            done(list.sync().synced());
        }
        slow.complete(null);
        done(sent);
        assertEquals(1, server.space("list").counter("n").value());
    }

    @Test
    void loadDuringAClosing_waitsForTheFile() {
        writeOffline();
        OpenSpace first = app.open("list");
        done(first.space());
        Line.Held closing = openings.get(1).holdBefore("release");
        first.close();
        closing.awaitArrival();
        try (OpenSpace second = app.open("list")) {
            assertFalse(second.space().isDone());
            closing.resume();
            assertEquals(1, done(second.space()).counter("n").value());
        }
    }

    @Test
    void job_sendsWhatAnEarlierRunHasLeft_andCloses() {
        writeOffline();
        cable.mend();
        done(app.sendAll(LONG));
        assertEquals(1, server.space("list").counter("n").value());
        assertTrue(openings.get(1).isClosed());
    }

    @Test
    void job_leavesTheSpacesOfAScreenOpen() {
        try (OpenSpace open = app.open("list")) {
            done(open.space()).counter("n").increment();
            done(app.sendAll(LONG));
            assertEquals(1, server.space("list").counter("n").value());
            done(open.space()).counter("n").increment();
        }
        assertEquals(1, openings.size());
    }

    @Test
    void jobWithoutANetwork_failsAndCloses() {
        writeOffline();
        assertInstanceOf(SyncException.class, failureOf(app.sendAll(Duration.ofMillis(1))));
        assertTrue(openings.get(1).isClosed());
    }

    @Test
    void cancelledCalls_leaveNothingOpen() {
        writeOffline();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        beforeOpening = () -> done(gate);
        assertTrue(app.sendAll(LONG).cancel(true));
        try (OpenSpace open = app.open("list")) {
            assertTrue(open.space().cancel(true));
        }
        gate.complete(null);
    }

    @Test
    void failedOpening_isReported_andTriedAgain() {
        StoreException full = new StoreException("the disk is full", null);
        beforeOpening = () -> {
            throw full;
        };
        OpenSpace failed = app.open("list");
        assertSame(full, failureOf(failed.space()));
        assertSame(full, failureOf(app.sendAll(LONG)));
        beforeOpening = () -> {};
        try (OpenSpace open = app.open("list")) {
            failed.close();
            done(open.space());
        }
    }

    @Test
    void badArguments_openNothing() {
        assertThrows(IllegalArgumentException.class, () -> app.open(""));
        assertThrows(IllegalArgumentException.class, () -> app.sendAll(Duration.ZERO));
        assertEquals(List.of(), openings);
    }
}
