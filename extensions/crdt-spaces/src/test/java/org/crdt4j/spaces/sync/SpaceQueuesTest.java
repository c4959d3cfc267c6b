// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A space of a device waits for no other. */
final class SpaceQueuesTest {

    private final Devices devices = new Devices();
    private final Server server = devices.server(new MemoryStore());
    private final Device ann = devices.device("ann", server);
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    private final List<CompletableFuture<Void>> updates = new ArrayList<>();

    @AfterEach
    void close() {
        mayEnd.complete(null);
        devices.close();
    }

    private void beginLongUpdate(Space space) {
        CompletableFuture<Void> hasBegun = new CompletableFuture<>();
        updates.add(CompletableFuture.runAsync(
                () -> space.update(tx -> {
                    tx.counter("rows").increment();
                    hasBegun.complete(null);
                    done(mayEnd);
                }),
                task -> new Thread(task).start()));
        done(hasBegun);
    }

    private void changeAtServer(String name) {
        done(server.space(name).confirm(() -> server.space(name).counter("rows").increment(10)));
        until(() -> {
            server.endpoint().tick();
            return ann.cable().frames.contains(new Frame.Changed(name));
        });
    }

    @Test
    void moreLongUpdatesThanThreadsAndTurnsStopNoOtherSpace() {
        List<String> reports = IntStream.rangeClosed(0, Frame.WINDOW)
                .mapToObj(number -> "report " + number)
                .toList();
        reports.forEach(name -> beginLongUpdate(ann.synced(name)));
        reports.forEach(this::changeAtServer);

        Space chat = ann.space("chat");
        done(chat.sync().confirm(() -> chat.counter("messages").increment()));
        assertEquals(1, server.space("chat").counter("messages").value());

        mayEnd.complete(null);
        updates.forEach(update -> done(update));
        for (String name : reports) {
            assertEquals(11, ann.synced(name).counter("rows").value());
            assertEquals(11, server.space(name).counter("rows").value());
        }
    }

    @Test
    void updatesThatBeginDuringAStepOfTheirSpaceStopNoOtherSpace() {
        ann.synced("first");
        for (int number = 0; number <= Frame.WINDOW; number++) {
            Line.Held step = ann.line().holdBefore("mark"); // the first round of a space looks for its cursor
            Space report = ann.space("report " + number);
            var unused = report.sync();
            step.awaitArrival();
            beginLongUpdate(report);
            step.resume();
        }
        Space chat = ann.space("chat");
        done(chat.sync().confirm(() -> chat.counter("messages").increment()));
        assertEquals(1, server.space("chat").counter("messages").value());
    }

    @Test
    void theConnectionIsReplacedDuringALongUpdate() {
        Space chat = ann.synced("chat");
        beginLongUpdate(ann.synced("report"));
        changeAtServer("report");

        ann.goOffline("chat");
        CompletableFuture<Void> sent =
                chat.sync().confirm(() -> chat.counter("messages").increment());
        ann.goOnline();
        done(sent);

        mayEnd.complete(null);
        done(updates.get(0));
        assertEquals(11, ann.synced("report").counter("rows").value());
        assertEquals(11, server.space("report").counter("rows").value());
    }

    @Test
    void manySpacesKeepToTheWindowOfOneConnection() {
        ann.synced("first");
        List<CompletableFuture<Void>> sent = IntStream.range(0, 4 * Frame.WINDOW)
                .mapToObj(number -> ann.space("s" + number))
                .map(space -> space.sync().confirm(() -> space.counter("n").increment()))
                .toList();
        sent.forEach(future -> done(future));
        assertTrue(ann.cable().frames.stream().noneMatch(Frame.Bye.class::isInstance));
        assertEquals(1, ann.cable().connections.get());
    }
}
