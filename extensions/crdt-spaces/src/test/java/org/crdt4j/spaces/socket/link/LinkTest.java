// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketSession;
import org.junit.jupiter.api.Test;

/** Links on virtual time, with wires that take a message only when the test says so. */
final class LinkTest {
    private static final int LIMIT = 1 << 20;

    /* the size of a message for which neither a wire nor a session has heap */
    private static final int TOO_MUCH = 77;

    private final Queue<Runnable> later = new ArrayDeque<>();
    private final List<String> sessions = new ArrayList<>();
    private final List<CompletableFuture<Void>> queued = new ArrayList<>();
    private final List<Integer> begun = new ArrayList<>();
    private final Links links = new Links((handshake, connection) -> session(handshake.path()), later::add, LIMIT);

    private final class Client implements Wire {
        final List<String> saw = new ArrayList<>();
        final List<Integer> keptBack = new ArrayList<>();
        final Link link = links.link(this);

        Client(String name) {
            link.open(Handshake.of("/" + name, Map.of(), null));
        }

        @Override
        public void write(byte[] message) {
            if (message.length == TOO_MUCH) {
                throw new OutOfMemoryError("Java heap space");
            }
            saw.add(message.length + " bytes");
        }

        @Override
        public void writeWithNext(byte[] message) {
            keptBack.add(message.length);
            write(message);
        }

        @Override
        public void ping() {
            saw.add("ping");
        }

        @Override
        public void close(int code, String reason) {
            saw.add("close " + code);
        }
    }

    /** A session that handles a message when the test completes its future. Its limit is small until the first one is handled. */
    private final class Queued implements QueuedSession {

        @Override
        public int maxMessageBytes() {
            return !queued.isEmpty() && queued.get(0).isDone() ? LIMIT : 100;
        }

        @Override
        public void messageBegins() {
            begun.add(queued.size());
        }

        @Override
        public CompletableFuture<Void> enqueue(byte[] message, boolean mayRunHere) {
            queued.add(new CompletableFuture<>());
            return queued.get(queued.size() - 1);
        }

        @Override
        public CompletableFuture<Void> enqueueClose() {
            sessions.add("queued closed");
            return new CompletableFuture<>();
        }

        @Override
        public void receive(byte[] message) {
            throw new AssertionError("a link must not wait for this session");
        }

        @Override
        public void closed() {
            throw new AssertionError("a link must not wait for this session");
        }
    }

    @Test
    void queuedSession_hearsOnceOfEachMessageThatArrivesInParts() {
        Link link = new Client("queued").link;
        link.receive(ByteBuffer.allocate(10), true);
        link.receive(ByteBuffer.allocate(10), false);
        assertEquals(List.of(1), begun);
        link.receive(ByteBuffer.allocate(10), false);
        link.receive(ByteBuffer.allocate(10), true);
        assertEquals(List.of(1), begun);
        assertEquals(2, queued.size());
    }

    private SocketSession session(String name) {
        if (name.equals("queued")) {
            return new Queued();
        }
        return new SocketSession() {
            @Override
            public int maxMessageBytes() {
                return LIMIT;
            }

            @Override
            public boolean mayWrite() {
                return !name.equals("reader");
            }

            @Override
            public boolean isSlow(byte[] message) {
                return name.equals("newcomer");
            }

            @Override
            public void receive(byte[] message) {
                if (message.length == TOO_MUCH) {
                    throw new OutOfMemoryError("Java heap space");
                }
                sessions.add(name + " sent " + message.length);
            }

            @Override
            public void closed() {
                sessions.add(name + " closed");
            }
        };
    }

    private void pass(int seconds) {
        for (int tick = 0; tick <= seconds * Links.TICKS_A_SECOND; tick++) {
            while (!later.isEmpty()) {
                later.remove().run();
            }
            if (tick < seconds * Links.TICKS_A_SECOND) {
                links.tick();
            }
        }
    }

    @Test
    void afterAWriteWithoutHeap_noLaterMessageIsWritten_andTheSocketIsClosed() {
        Client ann = new Client("ann");
        ann.link.send(new byte[TOO_MUCH]);
        ann.link.written();
        ann.link.send(new byte[2]);
        pass(1);
        assertEquals(List.of("close 1011"), ann.saw);
        assertEquals(List.of("ann closed"), sessions);
        assertEquals(Optional.empty(), links.threadFailure());
    }

    @Test
    void afterAMessageWithoutHeap_noLaterOneIsHandled_andTheSocketIsClosed() {
        Client ann = new Client("ann");
        ann.link.receive(ByteBuffer.allocate(TOO_MUCH), true);
        ann.link.receive(ByteBuffer.allocate(2), true);
        pass(1);
        assertEquals(List.of("close 1011"), ann.saw);
        assertEquals(List.of("ann closed"), sessions);
        assertEquals(Optional.empty(), links.threadFailure());
    }

    @Test
    void messagesAreWrittenOneAtATime_andTheCloseFollowsThem() {
        Client ann = new Client("ann");
        ann.link.send(new byte[1]);
        ann.link.send(new byte[2]);
        ann.link.close(4403, "no");
        ann.link.send(new byte[4]);
        pass(0);
        assertEquals(List.of("1 bytes"), ann.saw);
        assertEquals(3, ann.link.queuedBytes());

        ann.link.written();
        ann.link.written();
        assertEquals(List.of(), sessions);
        ann.link.lost();
        pass(0);
        assertEquals(List.of("1 bytes", "2 bytes", "close 4403"), ann.saw);
        assertEquals(List.of("ann closed"), sessions);
    }

    @Test
    void ofMessagesThatAreSentTogether_theWireMayKeepBackAllButTheLast() {
        Client ann = new Client("ann");
        ann.link.sendTogether(() -> {
            ann.link.send(new byte[1]);
            ann.link.send(new byte[2]);
            ann.link.close(4403, "no");
            assertEquals(List.of(), ann.saw);
        });
        ann.link.written();
        ann.link.written();
        pass(0);
        assertEquals(List.of("1 bytes", "2 bytes", "close 4403"), ann.saw);
        assertEquals(List.of(1), ann.keptBack);
    }

    @Test
    void aSilentClientIsDropped_andOneThatAnswersPingsStays() {
        Client silent = new Client("silent");
        Client idle = new Client("idle");
        for (int round = 0; round < 10; round++) {
            pass(Link.PING_SECONDS + 1);
            idle.link.pong();
        }
        assertEquals(List.of("ping", "ping", "close 1001"), silent.saw);
        assertEquals(List.of("silent closed"), sessions);
    }

    @Test
    void aClientThatSendsButNeverReadsIsDropped() {
        Client deaf = new Client("deaf");
        deaf.link.send(new byte[10]);
        for (int second = 0; second <= Link.SILENT_SECONDS; second++) {
            deaf.link.pong();
            pass(1);
        }
        assertEquals(List.of("10 bytes", "close 1001"), deaf.saw);
    }

    @Test
    void aLargeMessageGetsTheTimeOfASlowNetwork() {
        Client slow = new Client("slow");
        slow.link.send(new byte[4 << 20]);
        pass(400);
        slow.link.written();
        pass(1);
        assertEquals(List.of(), sessions);
    }

    @Test
    void theQueueOfAClientIsBounded() {
        Client deaf = new Client("deaf");
        byte[] message = new byte[1 << 20];
        for (int sent = 0; sent < 100; sent++) {
            deaf.link.send(message);
        }
        pass(0);
        assertEquals(List.of("1048576 bytes", "close 1013"), deaf.saw);
    }

    @Test
    void unfinishedMessagesShareTheirMemory_andSmallOnesAlwaysPass() {
        Client first = new Client("first");
        Client second = new Client("second");
        Client typist = new Client("typist");
        first.link.receive(ByteBuffer.allocate(LIMIT), false);
        second.link.receive(ByteBuffer.allocate(LIMIT / 2), false);
        typist.link.receive(ByteBuffer.allocate(20), true);
        first.link.lost();
        pass(0);
        typist.link.receive(ByteBuffer.allocate(LIMIT - 1), false);
        typist.link.receive(ByteBuffer.allocate(1), true);

        assertEquals(List.of("close 1013"), second.saw);
        assertEquals(List.of("typist sent 20", "second closed", "first closed", "typist sent " + LIMIT), sessions);
    }

    @Test
    void readersLeaveHalfOfTheMemoryToWriters() {
        Client first = new Client("reader");
        Client second = new Client("reader");
        first.link.receive(ByteBuffer.allocate(LIMIT / 2), false);
        second.link.receive(ByteBuffer.allocate(LIMIT / 4), false);
        new Client("writer").link.receive(ByteBuffer.allocate(LIMIT / 2), true);
        pass(0);

        assertEquals(List.of(), first.saw);
        assertEquals(List.of("close 1013"), second.saw);
        assertEquals(List.of("writer sent " + LIMIT / 2, "reader closed"), sessions);
    }

    @Test
    void aSlowMessageIsLeftToAnotherThread() {
        new Client("newcomer").link.receive(ByteBuffer.allocate(1), true, () -> sessions.add("next"));
        assertEquals(List.of(), sessions);
        pass(0);
        assertEquals(List.of("newcomer sent 1", "next"), sessions);
    }

    @Test
    void aMessageThatIsTooLargeWaitsForTheLoginBeforeIt() {
        Client ann = new Client("queued");
        ann.link.receive(ByteBuffer.allocate(10), true, () -> sessions.add("read login"));
        ann.link.receive(ByteBuffer.allocate(1_000), true, () -> sessions.add("read upload"));
        pass(2 * Link.SILENT_SECONDS);
        assertEquals(List.of("read login"), sessions);

        queued.get(0).complete(null);
        pass(0);
        assertEquals(List.of("read login", "read upload"), sessions);
        assertEquals(List.of(), ann.saw);
    }

    @Test
    void readingStopsWhileTooMuchIsUnhandled_andALostSocketStillCloses() {
        Client ann = new Client("queued");
        ann.link.receive(ByteBuffer.allocate(10), true);
        queued.get(0).complete(null);
        ann.link.receive(ByteBuffer.allocate(Receiver.MAX_UNHANDLED_BYTES), true);
        ann.link.receive(ByteBuffer.allocate(1), true, () -> sessions.add("buffer released"));
        pass(0);
        assertEquals(List.of(), sessions);

        ann.link.lost();
        pass(0);
        assertEquals(2, queued.size());
        assertEquals(List.of("buffer released", "queued closed"), sessions);
        assertEquals(List.of("close 1001"), ann.saw);
    }

    @Test
    void originsAreComparedWhole() {
        Origins origins = new Origins(List.of("https://App.example.com"));
        assertTrue(origins.allow(from("https://app.example.com:443", "sync.example.com")));
        assertTrue(origins.allow(from("http://localhost:5173", "127.0.0.1:1234")));
        for (String other : List.of(
                "http://app.example.com",
                "https://app.example.com:8443",
                "https://app.example.com.example.org",
                "https://app.example.com@example.org",
                "http://localhost:5173",
                "null",
                "")) {
            assertFalse(origins.allow(from(other, "sync.example.com")), other);
        }
        assertFalse(origins.allow(from("http://rebound.example.org:1234", "rebound.example.org:1234")));
        assertThrows(IllegalArgumentException.class, () -> new Origins(List.of("app.example.com")));
    }

    @Test
    void originsOfDesktopApplications_canBeListed_andPassOnlyThen() {
        List<String> unusual = List.of("file://", "app://.", "app://-", "http://my_app:3000", "chrome-extension://abc");
        for (String listed : unusual) {
            Origins origins = new Origins(List.of(listed));
            for (String page : unusual) {
                assertEquals(page.equals(listed), origins.allow(from(page, "localhost:1234")), page);
            }
            assertFalse(origins.allow(from("null", "localhost:1234")));
        }
        assertFalse(Origins.isOwnPage(from("file://", "example.com"), "http://example.com:80"));
        for (String invalid : List.of("null", "https://", "https://*.example.com", "file:///notes.html")) {
            assertThrows(IllegalArgumentException.class, () -> new Origins(List.of(invalid)), invalid);
        }
    }

    @Test
    void namesBelowLocalhost_areTheUsersOwnMachine() {
        Origins origins = new Origins(List.of());
        assertTrue(origins.allow(from("http://app.localhost:3000", "127.0.0.1:1234")));
        assertTrue(origins.allow(from("http://[::1]:3000", "sync.localhost")));
        assertFalse(origins.allow(from("http://app.localhost:3000", "sync.example.com")));
        for (String other :
                List.of("http://localhost.example.org", "http://notlocalhost", "http://a.localhost@example.org")) {
            assertFalse(origins.allow(from(other, "localhost:1234")), other);
        }
    }

    private static Handshake from(String origin, String host) {
        return Handshake.of("/", Map.of("origin", origin, "host", host), null);
    }
}
