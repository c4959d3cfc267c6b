// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.crdt4j.faults.Line.until;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which reason a client reports when a server ends the connection. The test plays the server. */
final class GoodbyeTest {

    private static final Duration BEAT = Duration.ofSeconds(15);
    private static final String WRONG_TOKEN = "the server does not accept the token";

    private final Devices devices = new Devices();
    private final CompletableFuture<SocketConnection> greeted = new CompletableFuture<>();
    private final Cable cable = new Cable((handshake, connection) -> new SocketSession() {
        @Override
        public int maxMessageBytes() {
            return Integer.MAX_VALUE;
        }

        @Override
        public void receive(byte[] message) {
            greeted.complete(connection);
        }

        @Override
        public void closed() {}
    });
    private final Device ann = devices.device(() -> "ann", cable, new MemoryStore());

    @AfterEach
    void close() {
        devices.close();
    }

    private SocketConnection send(Frame... frames) {
        Processes.done(greeted);
        SocketConnection server = greeted.join();
        List.of(frames).forEach(frame -> server.send(Frames.encode(frame)));
        return server;
    }

    private SyncReason reason() {
        return ann.space("list").sync().report().reason().orElseThrow();
    }

    private void assertReported(Kind kind, String sentence) {
        until(() -> reason().kind() != Kind.CONNECTING);
        assertEquals(new SyncReason(kind, sentence), reason());
    }

    @Test
    void kind_isTakenWithAnySentence() {
        send(new Frame.Bye("log in again"), new Frame.ByeKind(Kind.LOGIN_NEEDED));
        assertReported(Kind.LOGIN_NEEDED, "log in again");
    }

    @Test
    void framesBetweenTheSentenceAndItsKind_areIgnored() {
        send(new Frame.Bye(WRONG_TOKEN), new Frame.Time(1), new Frame.ByeKind(Kind.LIMIT));
        assertReported(Kind.LIMIT, WRONG_TOKEN);
    }

    @Test
    void kindOfALaterRelease_isOther() {
        send(new Frame.Bye(WRONG_TOKEN)).send("M\5LATER".getBytes(ISO_8859_1));
        assertReported(Kind.OTHER, WRONG_TOKEN);
    }

    @Test
    void sentenceWhoseKindIsLost_isReportedAtTheClose() {
        send(new Frame.Bye(WRONG_TOKEN)).close(1008, "");
        assertReported(Kind.OTHER, WRONG_TOKEN);
    }

    @Test
    void sentenceWhoseKindAndCloseAreLost_isReportedAtTheNextBeat() {
        /* The cable delivers in order, so the goodbye is in the queue of the client once it has seen the next frame. */
        send(new Frame.Bye(WRONG_TOKEN), new Frame.Time(1));
        until(() -> cable.frames.contains(new Frame.Time(1)));
        until(() -> cable.timers.stream().anyMatch(timer -> timer.delay().equals(BEAT)));
        cable.fire(BEAT::equals);
        assertReported(Kind.OTHER, WRONG_TOKEN);
    }

    @Test
    void bytes_areTheDescribedOnes() {
        assertArrayEquals("D\2no".getBytes(ISO_8859_1), Frames.encode(new Frame.Bye("no")));
        assertArrayEquals("M\5LIMIT".getBytes(ISO_8859_1), Frames.encode(new Frame.ByeKind(Kind.LIMIT)));
    }
}
