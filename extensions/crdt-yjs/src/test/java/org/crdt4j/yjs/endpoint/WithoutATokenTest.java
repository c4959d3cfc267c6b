// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A Hocuspocus provider asks for a document without a token: because it has none, or because its token is late. */
final class WithoutATokenTest implements SocketConnection {

    private final AtomicLong now = new AtomicLong();
    private final Replica replica = Replica.builder("dublin").open();
    private final YEditors editors = editors();
    private final SocketSession socket = editors.open(Handshake.of("/collaboration", Map.of(), null), this);
    private final List<String> answers = new ArrayList<>();

    private YEditors editors() {
        YEditors.Builder builder = YEditors.builder(replica).access(request -> {
            boolean isLetIn = request.token().equals("of-ann")
                    || (request.token().isEmpty() && request.document().equals("public"));
            return isLetIn ? YGrant.write("ann") : YGrant.none("log in first");
        });
        builder.nanoTime = now::get;
        return builder.build();
    }

    @AfterEach
    void stop() {
        editors.close();
        replica.close();
    }

    private void ask(String document) {
        socket.receive(new ByteOutput()
                .string(document)
                .octet(Messages.SYNC)
                .octet(Messages.STATE_VECTOR)
                .octets(new byte[1])
                .toBytes());
    }

    private void sendToken(String document, String token) {
        socket.receive(new ByteOutput()
                .string(document)
                .octet(Messages.AUTHENTICATION)
                .octet(0)
                .string(token)
                .toBytes());
    }

    private void waitForTheToken() {
        now.addAndGet(DocumentConnection.LATE_TOKEN_NANOS);
        editors.tick();
    }

    @Test
    void providerThatIsLetIn_getsTheDocument() {
        ask("public");
        assertEquals(List.of("read-write"), answers);
        assertEquals(1, editors.sessions("public"));
    }

    @Test
    void providerThatIsRefused_hearsWhy_whenNoTokenHasFollowed() {
        ask("notes");
        editors.tick();
        assertEquals(List.of(), answers);
        waitForTheToken();
        assertEquals(List.of("log in first"), answers);
        assertEquals(0, editors.sessions("notes"));
    }

    @Test
    void providerWhoseTokenIsLate_isNotRefused() {
        ask("notes");
        sendToken("notes", "of-ann");
        waitForTheToken();
        assertEquals(List.of("read-write"), answers);
        assertEquals(1, editors.sessions("notes"));
    }

    @Test
    void providerWithAWrongToken_isNotLetInWithoutIt() {
        sendToken("public", "wrong");
        ask("public");
        assertEquals(List.of("log in first"), answers);
        assertEquals(0, editors.sessions("public"));
    }

    @Override
    public void send(byte[] message) {
        ByteInput in = new ByteInput(message);
        String unusedDocument = in.string();
        int kind = in.octet();
        if (kind == Messages.AUTHENTICATION) {
            int unusedStep = in.octet();
            answers.add(in.string());
        } else if (kind == Messages.CLOSE) {
            answers.add("closed: " + in.string());
        }
    }

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public void close(int code, String reason) {
        answers.add("socket closed: " + reason);
    }
}
