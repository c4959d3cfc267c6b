// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeviceExportTest {

    @Test
    void deviceBeforeItsFirstSync_replacesOnlyExportsWhoseChangesItHas(@TempDir Path folder) {
        Path backup = folder.resolve("backup");
        Path own = folder.resolve("own");
        MemoryStore store = new MemoryStore();
        try (TestServer server = TestServer.start()) {
            server.space("list").set("items").add("tea");
            server.space("list").exportTo(backup);
            TestClient phone = server.offlineClient("ann", () -> store, builder -> builder);
            phone.space("list").exportTo(own);
            phone.space("list").set("items").add("milk");

            phone.space("list").exportTo(own);
            var refusal = assertThrows(
                    IllegalStateException.class, () -> phone.space("list").exportTo(backup));

            assertTrue(refusal.getMessage().contains("synced()"), refusal::getMessage);
            assertEquals(Set.of("milk"), itemsIn(own));
            assertEquals(Set.of("tea"), itemsIn(backup));
            phone.goOnline();
            phone.sync("list").exportTo(backup);
            assertEquals(Set.of("milk", "tea"), itemsIn(backup));
        }
    }

    private static Set<Object> itemsIn(Path file) {
        try (Replica reader = Replica.builder("reader").open()) {
            reader.importFrom(file);
            return reader.set("items").snapshot();
        }
    }
}
