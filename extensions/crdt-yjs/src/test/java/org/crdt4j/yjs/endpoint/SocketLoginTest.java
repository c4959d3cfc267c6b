// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.link.QueuedSession;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The socket of a Hocuspocus provider ends with the login of its handshake, if a grant relies on that. The time is virtual. */
final class SocketLoginTest implements SocketConnection {

    private static final Duration VALIDITY = Duration.ofMinutes(10);

    private final AtomicLong now = new AtomicLong();
    private final Replica replica = Replica.builder("dublin").open();
    private Map<String, String> headers = Map.of("Cookie", "user=ann");
    private YEditors editors;
    private QueuedSession socket;
    private final Queue<byte[]> sent = new ConcurrentLinkedQueue<>();
    private volatile long queuedBytes;
    private volatile int closeCode;

    @AfterEach
    void stop() {
        editors.close();
        replica.close();
    }

    private void connect(Principal user, Function<YRequest, YGrant> access) {
        YEditors.Builder builder = YEditors.builder(replica).access(access);
        builder.nanoTime = now::get;
        editors = builder.build();
        socket = (QueuedSession) editors.open(Handshake.of("/", headers, user), this);
    }

    private void sendToken(String document, String token) {
        socket.receive(new ByteOutput()
                .string(document)
                .octet(Messages.AUTHENTICATION)
                .octet(0)
                .string(token)
                .toBytes());
    }

    /** Sends an edit, and returns the stored text. */
    private String type(String text) {
        YDocument edit = new YDocument();
        edit.text("notes").insert(0, text);
        socket.receive(new ByteOutput()
                .string("notes")
                .octet(Messages.SYNC)
                .octet(Messages.UPDATE)
                .octets(edit.encode())
                .toBytes());
        return editors.document("notes").read(document -> document.text("notes").value());
    }

    private void pass(int minutes) {
        now.addAndGet(Duration.ofMinutes(minutes).toNanos());
    }

    @Test
    void grantWithoutAValidity_endsAfter15Minutes_howeverOftenItIsRenewed() {
        connect(null, request -> YGrant.write(request.handshake().cookie("user").orElseThrow()));
        sendToken("notes", "");
        pass(11);
        editors.tick();
        sendToken("notes", "another");
        editors.accessChanged();
        assertEquals(0, closeCode);
        pass(4);
        editors.tick();
        assertEquals(YSession.RECONNECT, closeCode);
        assertEquals(0, editors.sessions("notes"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lessAccessForThePrincipalAlone_isFinalWithoutAReconnection(boolean mayRead) {
        AtomicReference<YGrant> grant = new AtomicReference<>(YGrant.write("ann"));
        connect(() -> "ann", request -> grant.get());
        sendToken("notes", "");
        grant.set(mayRead ? YGrant.read("ann") : YGrant.none());

        editors.accessChanged();

        assertEquals(0, closeCode);
        assertEquals(mayRead ? 1 : 0, editors.sessions("notes"));
        assertEquals("", type("a"));
    }

    @Test
    void editAfterTheEnd_isNotStored_evenIfTheTimerIsLate() {
        connect(() -> "ann", request -> YGrant.write("ann"));
        sendToken("notes", "");
        assertEquals("a", type("a"));
        pass(15);
        assertEquals("a", type("b"));
        assertEquals(YSession.RECONNECT, closeCode);
    }

    @Test
    void socketThatHasWaitedWithoutADocument_opensNoneAfterTheEnd() {
        connect(() -> "ann", request -> YGrant.write("ann"));
        sendToken("notes", "");
        socket.receive(new ByteOutput().string("notes").octet(Messages.CLOSE).toBytes());
        pass(15);
        sendToken("salaries", "");
        assertEquals(YSession.RECONNECT, closeCode);
        assertEquals(0, editors.sessions("salaries"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void principalAlone_renewsNoGrantAfterTheEnd_andShortensNone(boolean isTokenEmpty) {
        connect(
                () -> "ann",
                request -> YGrant.write(isTokenEmpty ? "ann" + request.token() : "ann")
                        .validFor(VALIDITY));
        String token = isTokenEmpty ? "" : "that is not read";
        sendToken("notes", token);
        pass(9);
        sendToken("notes", token);
        pass(9);
        editors.tick();
        assertEquals("a", type("a"));
        sendToken("notes", token);
        assertEquals(YSession.RECONNECT, closeCode);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void grantsForATokenOrACookieThatTheApplicationChecks_keepTheSocket(boolean isByCookie) {
        connect(
                isByCookie ? null : () -> "ann",
                request -> YGrant.write(
                                isByCookie ? request.handshake().cookie("user").orElseThrow() : request.token())
                        .validFor(VALIDITY));
        for (int round = 0; round < 10; round++) {
            sendToken("notes", isByCookie ? "" : "ann");
            pass(9);
            editors.tick();
        }
        assertEquals("a", type("a"));
        assertEquals(0, closeCode);
    }

    /** Opens a document whose grant ends within 10 minutes, and lets a message begin to arrive. */
    private void beginUpload(Function<YRequest, YGrant> access) {
        headers = Map.of("Authorization", "Bearer e30.eyJleHAiOjF9."); // it has expired, so the login lasts a minute
        connect(null, access);
        sendToken("notes", "ann");
        socket.receive(new ByteOutput()
                .string("notes")
                .octet(Messages.SYNC)
                .octet(Messages.STATE_VECTOR)
                .octets(new byte[] {0})
                .toBytes());
        socket.messageBegins();
    }

    private void passTheEnd() {
        pass(11);
        editors.tick();
        sent.clear();
    }

    private List<Integer> kindsSent() {
        return sent.stream()
                .map(message -> {
                    ByteInput in = new ByteInput(message);
                    assertEquals("notes", in.string());
                    return (int) in.number();
                })
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void uploadThatOutlastsItsGrant_isStoredAndAcknowledged_whileNoContentIsSent(boolean hasValidity) {
        beginUpload(request -> hasValidity ? YGrant.write("ann").validFor(VALIDITY) : YGrant.write("ann"));
        passTheEnd();
        editors.document("notes").update(document -> document.text("other").insert(0, "secret"));
        editors.accessChanged();
        editors.tick();
        assertEquals("a", type("a"));
        assertEquals(List.of(Messages.STATUS), kindsSent());
        assertEquals(0, closeCode);
        assertEquals("a", type("b"));
        assertEquals(YSession.RECONNECT, closeCode);
    }

    @Test
    void uploadThatOutlastsItsGrant_getsSignsOfLife_for15MinutesAtMost() {
        beginUpload(request -> YGrant.write("ann").validFor(VALIDITY));
        pass(11);
        editors.tick();
        sent.clear();
        pass(3);
        editors.tick();
        assertEquals(List.of(Messages.PRESENCE), kindsSent());
        assertEquals(0, closeCode);
        pass(1);
        editors.tick();
        assertEquals(YSession.RECONNECT, closeCode);
    }

    @Test
    void uploadThatOutlastsItsGrant_endsAtARevocation() {
        beginUpload(request -> now.get() == 0 ? YGrant.write("ann").validFor(VALIDITY) : YGrant.none());
        passTheEnd();
        editors.accessChanged();
        assertEquals(YSession.RECONNECT, closeCode);
        assertEquals("", type("a"));
    }

    @Test
    void uploadThatBeginsAfterTheEnd_isNotStored() {
        connect(null, request -> YGrant.write("ann").validFor(VALIDITY));
        sendToken("notes", "");
        pass(11);
        socket.messageBegins();
        assertEquals("", type("a"));
        assertEquals(YSession.RECONNECT, closeCode);
    }

    @Test
    void downloadThatOutlastsItsGrant_finishes_whileNoEditIsStored() {
        connect(null, request -> YGrant.write("ann").validFor(VALIDITY));
        sendToken("notes", "");
        queuedBytes = 2 << 20;
        passTheEnd();
        assertEquals("", type("a"));
        assertEquals(0, closeCode);
        queuedBytes = 0;
        editors.tick();
        assertEquals(YSession.RECONNECT, closeCode);
    }

    @Override
    public void send(byte[] message) {
        sent.add(message);
    }

    @Override
    public long queuedBytes() {
        return queuedBytes;
    }

    @Override
    public void close(int code, String reason) {
        closeCode = code;
    }
}
