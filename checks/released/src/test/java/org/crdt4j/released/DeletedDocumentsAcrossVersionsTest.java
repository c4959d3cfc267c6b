// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A server of 1.2.0, which knows no record of deleted documents, deletes and writes beside one of today's version. */
@Tag("slow")
@ParameterizedClass
@ValueSource(booleans = {true, false})
final class DeletedDocumentsAcrossVersionsTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int DELETED = 4410;

    private final AnyEditors old = ReleasedVersion.V1_2_0.start(AnyEditors.class, EditorsProgram.class);
    private final AnyEditors today = new EditorsProgram();
    private final YDocument first = written(1, "first");
    private final YDocument second = written(2, "second");

    @Parameter
    boolean isInSpaces;

    @BeforeEach
    void start() {
        if (isInSpaces) {
            assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
            String url = PostgresCluster.shared().newSchema();
            old.serveSpaces("old", url);
            today.serveSpaces("today", url);
        } else {
            old.serveReplica("old");
            today.serveReplica("today");
        }
    }

    @AfterEach
    void close() {
        try (today) {
            old.close();
        }
    }

    @Test
    void recordOfToday_coversWhatTheOldServerWrote_andDoesNotDisturbIt() {
        old.apply(first.encode());
        assertBothHave("first");
        today.delete();
        assertBothHave("");

        assertFalse(admits(old, first, true));
        assertFalse(admits(today, first, true));
        assertFalse(admits(today, first, false));
        assertTrue(admits(today, second, true));
        assertBothHave("second");
        assertTrue(admits(old, second, true));
    }

    @Test
    void deletionByTheOldServer_isJudgedAsBefore_andKeepsTheEarlierRecord() {
        today.apply(first.encode());
        today.delete();
        assertBothHave("");
        assertTrue(admits(old, second, false));
        assertBothHave("second");
        old.delete();
        assertBothHave("");

        assertFalse(admits(today, second, true));
        assertFalse(admits(today, first, false));
        assertTrue(admits(today, written(3, "third"), false));
        assertBothHave("third");
    }

    @Test
    void oldCopyThatTheOldServerHasLetBackIn_isAdmittedByBoth() {
        today.apply(first.encode());
        today.delete();
        assertBothHave("");

        assertTrue(admits(old, first, false));
        assertBothHave("first");

        assertTrue(admits(today, first, true));
    }

    private void assertBothHave(String text) {
        if (!isInSpaces) {
            old.receive(today.messages());
            today.receive(old.messages());
        }
        Waiting.untilEqual(List.of(text, text), () -> List.of(old.text(), today.text()));
    }

    private static YDocument written(long client, String text) {
        YDocument document = new YDocument(client);
        document.text("notes").insert(0, text);
        return document;
    }

    /* The page has its copy before its first state vector, or only after it. The server closes it for an invalid last message at the latest. */
    private static boolean admits(AnyEditors server, YDocument copy, boolean isEarly) {
        CompletableFuture<Integer> closeCode = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
                closeCode.complete(code);
                return null;
            }
        };
        URI address = URI.create("ws://127.0.0.1:" + server.port() + "/notes");
        WebSocket socket = Waiting.forResult(HTTP.newWebSocketBuilder().buildAsync(address, listener));
        try {
            send(socket, 0, (isEarly ? copy : new YDocument()).stateVector());
            send(socket, 2, copy.encode());
            send(socket, 9, new byte[0]);
            int code = Waiting.forResult(closeCode);
            assertEquals(code == DELETED ? DELETED : 4400, code);
            return code != DELETED;
        } finally {
            socket.abort();
        }
    }

    private static void send(WebSocket socket, int step, byte[] content) {
        byte[] message = new ByteOutput().octet(0).octet(step).octets(content).toBytes();
        Waiting.forResult(socket.sendBinary(ByteBuffer.wrap(message), true).exceptionally(closed -> socket));
    }
}
