// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A refused state may reach a server once more, after its device has set the refused changes aside. */
final class RepeatedStateTest {

    private final Devices devices = new Devices();
    private final MemoryStore file = new MemoryStore();
    private final Server server = devices.server(
            new MemoryStore(),
            settings -> settings,
            endpoint -> endpoint.rule(
                    (user, upload) -> upload.after().growOnlySet("shops").contains("forbidden")
                            ? Verdict.refuse("wrong")
                            : Verdict.accept()));
    private final Space office = server.space("s");

    @AfterEach
    void close() {
        devices.close();
    }

    @Test
    void initialContentThatIsMergedWithThatOfTheServerArrivesWhole() {
        done(office.confirm(
                () -> office.initialize(tx -> tx.growOnlySet("shops").add("north"))));
        try (Spaces alone = Spaces.builder("ann").store(file).open()) {
            Space space = alone.space("s");
            space.initialize(tx -> tx.growOnlySet("shops").add("south"));
            space.growOnlySet("shops").add("forbidden");
            space.register("photo").assign(new Random(1).ints(9_000).boxed().toList());
            until(() -> file.read("s", 0).snapshot() != null);
        }
        Cable cable = new Cable(server.endpoint());
        cable.cutAt(frame -> isUpload(frame) && office.register("photo").value().isPresent());
        Device ann = devices.device(() -> "ann", cable, file);
        until(() -> office.register("photo").value().isPresent());
        ann.await("s", SyncStatus.State.OFFLINE);
        assertEquals(Set.of("north"), office.growOnlySet("shops").snapshot());

        repeatTheFirstUpload(List.copyOf(cable.frames));
        ann.goOnline();

        assertEquals(
                Set.of("north", "south"), ann.synced("s").growOnlySet("shops").snapshot());
        assertEquals(Set.of("north", "south"), office.growOnlySet("shops").snapshot());
    }

    private static boolean isUpload(Frame frame) {
        return frame instanceof Frame.Sync sync && sync.upload().length > 0;
    }

    private void repeatTheFirstUpload(List<Frame> frames) {
        Answers answers = new Answers();
        SocketSession session = server.endpoint().open(Handshake.of("/", Map.of(), null), answers);
        for (Frame frame : frames) {
            if (frame instanceof Frame.OfState) {
                session.receive(Frames.encode(frame));
            } else if (frame instanceof Frame.Hello || frame instanceof Frame.Sync) {
                session.receive(Frames.encode(frame));
                until(() -> answers.unread.availablePermits() > 0);
                answers.unread.acquireUninterruptibly();
            }
            if (isUpload(frame)) {
                break;
            }
        }
        session.closed();
    }

    private static final class Answers implements SocketConnection {

        final Semaphore unread = new Semaphore(0);

        @Override
        public void send(byte[] message) {
            Frame frame = Frames.decode(message);
            if (frame instanceof Frame.Welcome || frame instanceof Frame.State || frame instanceof Frame.Declined) {
                unread.release();
            }
        }

        @Override
        public long queuedBytes() {
            return 0;
        }

        @Override
        public void close(int code, String reason) {}
    }
}
