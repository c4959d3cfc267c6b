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

/** Servers of the last release and of today's version obey each other's changes of access. */
final class RevocationsAcrossVersionsTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void revocation_closesThePagesOfTheOtherVersion(boolean oldRevokes) {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String url = PostgresCluster.shared().newSchema();
        try (AnyRevoker old = ReleasedVersion.last().start(AnyRevoker.class, RevokerProgram.class);
                AnyRevoker today = new RevokerProgram()) {
            int oldPort = old.serve("old", url);
            int todaysPort = today.serve("today", url);
            AnyRevoker revoking = oldRevokes ? old : today;
            AnyRevoker serving = oldRevokes ? today : old;
            WebSocket notes = open(serving, oldRevokes ? todaysPort : oldPort, "notes");
            WebSocket plans = open(serving, oldRevokes ? todaysPort : oldPort, "plans");
            serving.refuseAll();

            revoking.accessChangedEverywhere("notes");
            Waiting.untilEqual(0, () -> serving.sessions("notes"));
            assertEquals(1, serving.sessions("plans"));
            revoking.accessChangedEverywhere("");
            Waiting.untilEqual(0, () -> serving.sessions("plans"));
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
}
