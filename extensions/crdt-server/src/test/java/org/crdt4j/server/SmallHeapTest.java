// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A server with the default limits in a process with {@code -Xmx256m}, which ends if its heap is ever full. */
@Tag("long")
@Tag("scale-4")
@Timeout(900)
final class SmallHeapTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int LONGEST_UPDATE = 16 << 20;

    private static Process server;
    private static Path log;
    private static int port;

    private final List<Editor> editors = new ArrayList<>();
    private int clients;

    /** Serves until its input ends, and prints its port. For each line it prints how many documents are loaded. */
    static final class Server {
        public static void main(String[] arguments) throws IOException {
            Spaces spaces = Spaces.builder("editors")
                    .store(JdbcStore.file(Path.of(arguments[0])))
                    .open();
            System.out.println(YServer.builder(spaces).start().port());
            while (System.in.read() >= 0) {
                System.out.println(spaces.stats().loaded());
            }
            Runtime.getRuntime().halt(0);
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        log = folder.resolve("server.log");
        server = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName(),
                        folder.resolve("documents.db").toString())
                .redirectError(log.toFile())
                .start();
        port = Integer.parseInt(server.inputReader().readLine());
    }

    @AfterAll
    static void stop() {
        server.destroyForcibly().onExit().join();
    }

    /** Each test leaves the whole memory to the next. */
    @AfterEach
    void unload() throws Exception {
        editors.forEach(editor -> editor.socket.abort());
        String loaded;
        do {
            assertFalse(server.waitFor(50, TimeUnit.MILLISECONDS), () -> "the server has ended: " + logged());
            server.getOutputStream().write('\n');
            server.getOutputStream().flush();
            loaded = server.inputReader().readLine();
        } while (!"0".equals(loaded));
    }

    private static String logged() {
        try {
            return Files.readString(log);
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    private Editor open(String document) throws InterruptedException {
        Editor editor = new Editor(document);
        editors.add(editor);
        return editor;
    }

    @ParameterizedTest
    @EnumSource(names = {"ITEMS", "EMPTY_MAPS", "ATTRIBUTES", "TEXT_IN_AN_ARRAY", "PASTE"})
    void denseUpdates_areRefusedWhole_andOtherDocumentsGoOn(DenseUpdates kind) throws Exception {
        Editor other = open("beside " + kind);
        Editor writer = open(kind.name());
        int count = (int) (100_000L * LONGEST_UPDATE / kind.of(1, 100_000).length * 3 / 4);
        byte[] before = writer.stateVector();
        assertFalse(writer.send(kind.of(++clients, count)));
        assertArrayEquals(before, writer.stateVector());

        // The largest update that is taken needs the most heap. Smaller ones then fill the document.
        do {
            count /= 2;
            assertTrue(count > 1_000);
        } while (!writer.send(kind.of(++clients, count)));
        while (writer.send(kind.of(++clients, count / 2))) {
            assertTrue(clients < 100);
        }
        assertTrue(other.send(DenseUpdates.PASTE.of(++clients, 1)));
    }

    @Test
    void deletionsThatSplitAText_areRefused_butNotThatOfAllOfIt() throws Exception {
        Editor writer = open("split");
        assertTrue(writer.send(DenseUpdates.PASTE.of(1, 250_000)));
        int from = 0;
        for (int count = 800_000; count > 10_000; count /= 4) {
            while (writer.send(deletions(from, count, 1))) {
                from += 2 * count;
            }
        }
        assertTrue(from > 0 && from < 1_000_000, from + " characters");
        assertTrue(writer.send(deletions(0, 1, 2_000_001)));
        assertTrue(writer.send(DenseUpdates.PASTE.of(2, 250_000)));
    }

    private static byte[] deletions(int from, int count, int length) {
        ByteOutput out = new ByteOutput().number(0).number(1).number(1).number(count);
        for (int index = 0; index < count; index++) {
            out.number(from + 2L * index).number(length);
        }
        return out.toBytes();
    }

    @Test
    void writerWithManyDocumentsAtOnce_isRefusedToo() throws Exception {
        // A server whose memory is full loads no further document, so all are loaded before the first is filled.
        for (int index = 0; index < 12; index++) {
            byte[] _ = open("many " + index).stateVector();
        }
        List<CompletableFuture<Void>> fillings = new ArrayList<>();
        for (int index = 0; index < editors.size(); index++) {
            Editor writer = editors.get(index);
            DenseUpdates kind = index % 2 == 0 ? DenseUpdates.EMPTY_MAPS : DenseUpdates.PASTE;
            fillings.add(CompletableFuture.runAsync(() -> fill(writer, kind), task -> new Thread(task).start()));
        }
        fillings.forEach(CompletableFuture::join);
    }

    /* An update may be refused only because others are being applied, so the first refusals do not count. */
    private static void fill(Editor writer, DenseUpdates kind) {
        try {
            int refusals = 0;
            for (int client = 1; refusals < 10; client++) {
                refusals += writer.send(kind.of(client, 50_000)) ? 0 : 1;
            }
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }

    /** A Hocuspocus provider that keeps no document. It sends each update as its answer to the server's state vector. */
    private static final class Editor implements WebSocket.Listener {
        private static final int SYNC = 0;
        private static final int AUTHENTICATION = 2;
        private static final int CLOSE = 7;
        private static final int STATUS = 8;

        final WebSocket socket;
        private final String document;
        private final BlockingQueue<byte[]> arrived = new LinkedBlockingQueue<>();
        private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
        private byte[] known = {0};

        Editor(String document) throws InterruptedException {
            this.document = document;
            this.socket = HTTP.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://127.0.0.1:" + port), this)
                    .join();
            write(AUTHENTICATION, 0, new byte[0]);
            ByteInput in;
            do {
                in = next();
            } while (in.octet() != AUTHENTICATION);
        }

        /** Returns the state vector of the server. */
        byte[] stateVector() throws InterruptedException {
            write(SYNC, 0, known);
            while (true) { // the last state vector before the answer is the current one
                ByteInput in = next();
                int step = in.octet() == SYNC ? in.octet() : -1;
                if (step == 0) {
                    known = in.octets();
                } else if (step == 1) {
                    return known;
                }
            }
        }

        /** Returns whether the update was stored. */
        boolean send(byte[] update) throws InterruptedException {
            byte[] _ = stateVector();
            write(SYNC, 1, update);
            while (true) {
                ByteInput in = next();
                int kind = in.octet();
                if (kind == STATUS) {
                    return in.octet() == 1;
                }
                assertNotEquals(CLOSE, kind, in::string);
            }
        }

        private void write(int kind, int step, byte[] content) {
            ByteOutput message =
                    new ByteOutput().string(document).octet(kind).octet(step).octets(content);
            socket.sendBinary(ByteBuffer.wrap(message.toBytes()), true).join();
        }

        private ByteInput next() throws InterruptedException {
            byte[] message = Objects.requireNonNull(arrived.poll(5, TimeUnit.MINUTES), "nothing has arrived");
            assertTrue(message.length > 0, () -> "the socket was closed: " + logged());
            ByteInput in = new ByteInput(message);
            assertEquals(document, in.string());
            return in;
        }

        @Override
        public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean isLast) {
            byte[] bytes = new byte[data.remaining()];
            data.get(bytes);
            parts.writeBytes(bytes);
            if (isLast) {
                arrived.add(parts.toByteArray());
                parts.reset();
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            arrived.add(new byte[0]);
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable failure) {
            arrived.add(new byte[0]);
        }
    }
}
