// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.faults.Processes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The WebSocket of the JDK on a real socket. The test is the server and the timer. */
@Tag("slow")
final class JdkNetworkTest implements SocketSession {

    private static final int PONG = 10;

    private record Timed(Duration delay, Runnable task) {}

    private record Frame(int opcode, boolean isLast, ByteBuffer data) {}

    private final Queue<Timed> timer = new ConcurrentLinkedQueue<>();
    private final AtomicInteger received = new AtomicInteger();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile CompletableFuture<Void> listenerMayReturn = CompletableFuture.completedFuture(null);
    private Socket server;
    private SocketConnection device;

    @Override
    public int maxMessageBytes() {
        return 1 << 20;
    }

    @Override
    public void receive(byte[] message) {
        received.incrementAndGet();
        done(listenerMayReturn);
    }

    @Override
    public void closed() {
        closed.complete(null);
    }

    @BeforeEach
    void connect() throws IOException, NoSuchAlgorithmException {
        try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            listening.setReceiveBufferSize(16 << 10);
            URI address = URI.create("ws://127.0.0.1:" + listening.getLocalPort());
            CompletableFuture<SocketConnection> opened = new JdkNetwork(
                            address, null, (delay, task) -> timer.add(new Timed(delay, task)))
                    .connect("ann", this);
            server = listening.accept();
            server.setSoTimeout((int) Processes.LONG.toMillis());
            acceptHandshake();
            device = done(opened);
        }
    }

    private void acceptHandshake() throws IOException, NoSuchAlgorithmException {
        BufferedReader request = new BufferedReader(new InputStreamReader(server.getInputStream(), US_ASCII));
        String key = "";
        for (String line = request.readLine(); !line.isEmpty(); line = request.readLine()) {
            key = line.startsWith("Sec-WebSocket-Key: ") ? line.substring(line.indexOf(' ') + 1) : key;
        }
        byte[] digest = MessageDigest.getInstance("SHA-1")
                .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(US_ASCII));
        String answer = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                + "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(digest) + "\r\n\r\n";
        server.getOutputStream().write(answer.getBytes(US_ASCII));
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private void sendToDevice() throws IOException {
        int before = received.get();
        server.getOutputStream().write(new byte[] {(byte) 0x82, 1, 42});
        until(() -> received.get() > before);
    }

    private Frame readFrame() throws IOException {
        DataInputStream input = new DataInputStream(server.getInputStream());
        int first = input.readUnsignedByte();
        int size = input.readUnsignedByte() & 127;
        if (size >= 126) {
            size = size == 126 ? input.readUnsignedShort() : Math.toIntExact(input.readLong());
        }
        byte[] mask = input.readNBytes(4);
        byte[] data = input.readNBytes(size);
        for (int index = 0; index < size; index++) {
            data[index] = (byte) (data[index] ^ mask[index % 4]);
        }
        return new Frame(first & 15, first >= 128, ByteBuffer.wrap(data));
    }

    private byte[] readMessage() throws IOException {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        Frame frame;
        do {
            frame = readFrame();
            message.writeBytes(frame.data().array());
        } while (frame.opcode() == PONG || !frame.isLast());
        return message.toByteArray();
    }

    /** Runs the timer until it has nothing left to do, and returns the time that has passed. */
    private Duration passTime() {
        Duration passed = Duration.ZERO;
        for (Timed next = timer.poll(); next != null; next = timer.poll()) {
            passed = passed.plus(next.delay());
            next.task().run();
        }
        return passed;
    }

    /* The JDK misses the end only if it reads it before the listener has returned, which the test cannot see. */
    @RepeatedTest(10)
    void anEndRightAfterAMessage_isNoticedWithinTenSeconds() throws IOException {
        listenerMayReturn = new CompletableFuture<>();
        server.getOutputStream().write(new byte[] {(byte) 0x82, 1, 42});
        server.close();
        until(() -> received.get() == 1);
        listenerMayReturn.complete(null);

        Duration passed = passTime();

        done(closed);
        assertTrue(passed.toSeconds() < 10, passed::toString);
    }

    @Test
    void aServerThatWaitsForItsDatabase_keepsItsConnection_andGetsOnlyThreeProbes() throws IOException {
        sendToDevice();
        sendToDevice();
        device.send(new byte[] {1});
        assertArrayEquals(new byte[] {1}, readFrame().data().array());

        passTime();

        device.send(new byte[] {2});
        for (int probe = 0; probe < 3; probe++) {
            assertEquals(PONG, readFrame().opcode());
        }
        assertArrayEquals(new byte[] {2}, readFrame().data().array());
        sendToDevice();
        assertFalse(closed.isDone());
        assertEquals(1, timer.size(), "the next message starts the probes again");
    }

    @Test
    @Tag("long")
    void aLargeUploadOnASlowLink_arrivesWhole() throws IOException {
        byte[] upload = new byte[16 << 20];
        new SplittableRandom(1).nextBytes(upload);
        device.send(upload);

        for (int beat = 0; beat < 20; beat++) {
            sendToDevice();
            passTime();
        }

        assertEquals(upload.length, device.queuedBytes(), "the upload is still under way");
        assertArrayEquals(upload, readMessage());
        device.send(new byte[] {2});
        assertArrayEquals(new byte[] {2}, readMessage());
        assertFalse(closed.isDone());
    }
}
