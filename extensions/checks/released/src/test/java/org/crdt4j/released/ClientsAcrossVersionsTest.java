// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.AnySpaces.OFFLINE;
import static org.crdt4j.released.AnySpaces.READER;
import static org.crdt4j.released.Processes.assertValues;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients of a release and of today's version work together over real sockets, at a server of either version. */
@Tag("slow")
@ParameterizedClass(name = "{0}, server of today: {1}")
@MethodSource("releasesAndServers")
final class ClientsAcrossVersionsTest extends ServerWithClients {

    @Test
    void oldClient_keepsWhatARuleRefuses_andGetsTheReason() {
        try (Spaces spaces = Spaces.builder("office").store(new MemoryStore()).open();
                SpaceEndpoint endpoint = SpaceEndpoint.builder(
                                spaces, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                        .rule((user, upload) -> upload.changes().toString().contains("secret")
                                ? Verdict.refuse("no secrets")
                                : Verdict.accept())
                        .build();
                SocketServer sockets = SocketServer.builder()
                        .port(0)
                        .endpoint("/spaces", endpoint)
                        .start();
                AnySpaces ann = oldClient("ann", sockets.port())) {
            List<Object> heard = new CopyOnWriteArrayList<>();
            spaces.space(LIST).onChange("", heard::add);
            ann.add(LIST, "fine");
            ann.sync(LIST);
            ann.add(LIST, "secret");

            if (release.isAtLeast(ReleasedVersion.V0_4_0)) {
                Waiting.untilEqual(List.of("no secrets"), () -> ann.reasonsOfSetAsideWork(LIST));
                Waiting.untilEqual(List.of("fine"), () -> ann.words(LIST));
            } else {
                Waiting.untilEqual("REFUSED unsent", () -> ann.status(LIST));
                RuntimeException refusal = assertThrows(RuntimeException.class, () -> ann.sync(LIST));
                assertTrue(refusal.toString().contains("no secrets"), refusal::toString);
                assertEquals(List.of("fine", "secret"), ann.words(LIST));
            }
            Waiting.untilEqual(1, heard::size);
            assertTrue(heard.toString().contains("fine"));
        }
    }

    @Test
    void initialContent_isChangedByAnOldClient() {
        try (Spaces bob = initialised("bob")) {
            Waiting.forResult(bob.space(LIST).sync().synced());
        }
        startServer(isServerUpgraded);
        AnySpaces ann = oldClient("ann", server.port());
        ann.sync(LIST);
        ann.add(LIST, "tea");
        ann.sync(LIST);
        try (Spaces eve = initialised("eve")) {
            Waiting.forResult(eve.space(LIST).sync().synced());
        }
        assertEquals(List.of("milk", "tea"), ann.words(LIST));
        assertEquals(List.of("milk", "tea"), server.words(LIST));
    }

    private Spaces initialised(String user) {
        Spaces spaces = Spaces.builder(user)
                .store(JdbcStore.file(directory.resolve(user + ".db")))
                .server(URI.create("ws://127.0.0.1:" + server.port() + "/spaces"), () -> user)
                .open();
        spaces.space(LIST).initialize(tx -> tx.set("words").add("milk"));
        return spaces;
    }

    /** What one server version has confirmed to a client, the other one accepts. A server goes back only to the last release. */
    @Test
    @Tag("long")
    void offlineChangesOfBothVersions_mergeAfterTheServerHasChangedItsVersion() {
        try (AnySpaces ann = oldClient("ann", server.port());
                AnySpaces bob = todaysClient("bob", server.port())) {
            ann.fill(LIST);
            ann.sync(LIST);
            bob.sync(LIST);
            bob.change(LIST, 1, 20);
            bob.sync(LIST);
            ann.sync(LIST);
            assertValues(ann.values(LIST), bob.values(LIST));
        }
        try (AnySpaces ann = oldClient("ann", OFFLINE);
                AnySpaces bob = todaysClient("bob", OFFLINE)) {
            ann.change(LIST, 2, 40);
            ann.add(LIST, "milk");
            bob.change(LIST, 3, 40);
            bob.add(LIST, "tea");
        }
        server.change(LIST, 4, 20);
        server.writeUntilSnapshot(LIST);
        startServer(!isServerUpgraded || release != ReleasedVersion.last());

        List<AnySpaces> clients = List.of(oldClient("ann", server.port()), todaysClient("bob", server.port()));
        clients.forEach(client -> client.sync(LIST));
        for (AnySpaces client : clients) {
            client.sync(LIST);
            assertEquals(List.of("milk", "tea"), client.words(LIST));
            assertValues(server.values(LIST), client.values(LIST));
            assertEquals(List.of(), client.losses());
        }
    }

    @Test
    void unsentWorkOfAnOldApp_isTakenAfterTheUpgradeOfItsServer() {
        startServer(false);
        server.fill(LIST);
        try (AnySpaces online = oldClient("ann", server.port())) {
            online.sync(LIST);
            online.change(LIST, 1, 20);
            online.sync(LIST);
        }
        Map<String, String> written;
        try (AnySpaces offline = oldClient("ann", OFFLINE)) {
            offline.change(LIST, 2, 40);
            written = offline.values(LIST);
        }
        startServer(true);
        AnySpaces ann = oldClient("ann", server.port());
        ann.sync(LIST);
        assertValues(written, server.values(LIST));
        assertEquals(List.of(), ann.losses());
    }

    @Test
    void changesPresenceAndDeletion_reachIdleClients() {
        AnySpaces ann = oldClient("ann", server.port());
        AnySpaces bob = todaysClient("bob", server.port());
        ann.meet(LIST);
        Waiting.untilEqual(List.of("ann {row=3}"), () -> bob.meet(LIST));
        Waiting.untilEqual(List.of("bob {row=3}"), () -> ann.meet(LIST));

        ann.add(LIST, "milk");
        bob.add(LIST, "tea");
        for (AnySpaces client : List.of(ann, bob)) {
            Waiting.untilEqual(List.of("milk", "tea"), () -> client.words(LIST));
            client.sync(LIST);
        }
        server.delete(LIST);
        for (AnySpaces client : List.of(ann, bob)) {
            Waiting.untilEqual(List.of(), () -> client.words(LIST));
        }
    }

    @Test
    void changeOfAUserWhoMayOnlyRead_isRefusedAndKept() {
        server.add(LIST, "news");
        int port = server.port();
        AnySpaces reader = isServerUpgraded ? oldClient(READER, port) : todaysClient(READER, port);
        reader.add(LIST, "mine");
        Waiting.untilEqual("REFUSED unsent", () -> reader.status(LIST));
        Waiting.untilEqual(List.of("mine", "news"), () -> reader.words(LIST));
        assertEquals(List.of("news"), server.words(LIST));
    }
}
