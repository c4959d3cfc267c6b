// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;
import org.junit.jupiter.api.Test;

/** The test that extensions/docs/devices/recipes.md shows. */
class DeviceTestsTest {

    @Test
    void clients() {
        // snippet: test-clients
        try (TestServer server = TestServer.start()) {
            TestClient ann = server.client("ann");
            TestClient bob = server.client("bob");

            ann.goOffline();
            ann.space("list").set("items").add("milk");
            ann.restart(); // the change is in the store of her device
            bob.space("list").set("items").add("tea");
            bob.sync("list");

            ann.goOnline();
            assertEquals(Set.of("milk", "tea"), ann.sync("list").set("items").snapshot());
        }
        // end
    }
}
