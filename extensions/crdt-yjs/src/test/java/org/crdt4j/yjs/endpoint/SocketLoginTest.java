// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.security.Principal;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.yjs.YDocument;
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
    private YEditors editors;
    private SocketSession socket;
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
        socket = editors.open(Handshake.of("/", Map.of("Cookie", "user=ann"), user), this);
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

    @Override
    public void send(byte[] message) {}

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public void close(int code, String reason) {
        closeCode = code;
    }
}
