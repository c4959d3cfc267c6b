// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server of 1.4.0, which only knows the signal for a change of access, works beside one of today's version. */
final class RevocationsAcrossVersionsTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void revocation_closesThePagesOfTheOtherVersion(boolean oldRevokes) {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String url = PostgresCluster.shared().newSchema();
        try (AnyRevoker old = ReleasedVersion.V1_4_0.start(AnyRevoker.class, RevokerProgram.class);
                AnyRevoker today = new RevokerProgram()) {
            int oldPort = old.serve("old", url);
            int todaysPort = today.serve("today", url);
            AnyRevoker revoking = oldRevokes ? old : today;
            AnyRevoker serving = oldRevokes ? today : old;
            WebSocket notes = open(serving, oldRevokes ? todaysPort : oldPort, "notes");
            WebSocket plans = open(serving, oldRevokes ? todaysPort : oldPort, "plans");
            serving.refuseAll();

            revokeUntilClosed(revoking, "notes", serving, "notes");
            assertEquals(1, serving.sessions("plans"));
            revokeUntilClosed(revoking, "", serving, "plans");
            notes.abort();
            plans.abort();
        }
    }

    private static WebSocket open(AnyRevoker server, int port, String document) {
        URI address = URI.create("ws://127.0.0.1:" + port + "/" + document);
        WebSocket socket =
                Waiting.forResult(HTTP.newWebSocketBuilder().buildAsync(address, new WebSocket.Listener() {}));
        byte[] emptyStateVector = {0, 0, 1, 0};
        Waiting.forResult(socket.sendBinary(ByteBuffer.wrap(emptyStateVector), true));
        Waiting.until("the page of " + document, () -> server.sessions(document) == 1);
        return socket;
    }

    /* A signal is lost if the other server has not begun to listen yet. */
    private static void revokeUntilClosed(AnyRevoker revoking, String name, AnyRevoker serving, String document) {
        Waiting.until("the end of the page of " + document, () -> {
            revoking.accessChangedEverywhere(name);
            return serving.sessions(document) == 0;
        });
    }
}
