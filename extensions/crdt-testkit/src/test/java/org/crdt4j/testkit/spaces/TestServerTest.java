// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.Set;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncException;
import org.junit.jupiter.api.Test;

final class TestServerTest {

    private static Set<String> items(Space space) {
        return space.<String>set("items").snapshot();
    }

    @Test
    void eachClientHasItsOwnSwitchAndKeepsItsWorkOverARestart() {
        try (TestServer server = TestServer.start()) {
            TestClient ann = server.client("ann");
            TestClient bob = server.client("bob");
            ann.goOffline();
            ann.space("list").set("items").add("milk");
            bob.space("list").set("items").add("tea");
            ann.restart();

            assertEquals(Set.of("tea"), items(bob.sync("list")));
            assertEquals(Set.of("tea"), items(server.space("list")));
            assertEquals(Set.of("milk"), items(ann.space("list")));
            assertThrows(IllegalStateException.class, () -> ann.sync("list"));

            ann.goOnline();
            assertEquals(Set.of("milk", "tea"), items(ann.sync("list")));
            assertEquals(Set.of("milk", "tea"), items(bob.sync("list")));
        }
    }

    @Test
    void clientsGoOnAfterARestartOfTheServerAndAtAnotherOne() {
        try (TestServer server = TestServer.start()) {
            TestClient ann = server.client("ann");
            ann.space("list").set("items").add("milk");
            ann.sync("list");
            server.restart();
            ann.space("list").set("items").add("tea");
            ann.sync("list");
            assertEquals(Set.of("milk", "tea"), items(server.space("list")));

            TestServer second = server.startAnother();
            ann.connectTo(second);
            ann.space("list").set("items").remove("milk");
            ann.sync("list");
            assertEquals(1, second.endpoint().connections());
            assertEquals(Set.of("tea"), items(second.space("list")));
        }
    }

    @Test
    void aRefusalOfTheAccessRuleIsThrown() {
        try (TestServer server =
                TestServer.builder().access((user, space) -> Access.READ).start()) {
            TestClient ann = server.client("ann");
            ann.space("list").set("items").add("milk");
            assertThrows(SyncException.class, () -> ann.sync("list"));
            assertTrue(items(server.space("list")).isEmpty());
        }
    }

    @Test
    void anEndpointOfTheApplicationGetsTheTokens() {
        try (TestServer server = TestServer.builder()
                .endpoint(spaces -> SpaceEndpoint.builder(
                                spaces,
                                (token, handshake) -> token.equals("valid") ? Optional.of("ann") : Optional.empty(),
                                (user, space) -> Access.WRITE)
                        .build())
                .start()) {
            TestClient ann = server.client("expired");
            ann.space("list").set("items").add("milk");
            ann.useToken("valid");
            ann.sync("list");
            assertEquals(Set.of("milk"), items(server.space("list")));
        }
    }
}
