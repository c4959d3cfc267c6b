// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which calls of a replica wait while its node fetches the first data. */
final class WaitForFirstDataTest {
    private final Replica replica = Replica.builder("pod").open();
    private final AttachedNode node = replica.parts().attachNode(this::hasData);
    private boolean hasData;
    private int waits;

    private boolean hasData() {
        return hasData;
    }

    private boolean await() {
        waits++;
        return hasData;
    }

    @BeforeEach
    void delay() {
        node.delayFirstReads(this::await);
    }

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void readsAndChangesThatDependOnTheValue_wait(@TempDir Path folder) {
        replica.map("map").put("key", 1);
        List<Runnable> calls = List.of(
                () -> replica.map("map").get("key"),
                () -> replica.map("absent").containsKey("key"),
                () -> replica.map("map").snapshot(),
                () -> replica.counter("counter").value(),
                () -> replica.register("register").value(),
                () -> replica.text("text").length(),
                () -> replica.document("document").toMap(),
                () -> replica.document("document").update(it -> it.at("limit").assign(1)),
                () -> replica.names(),
                () -> assertEquals(1, replica.names("m").count()),
                () -> replica.plainValue("map"),
                () -> replica.exportTo(folder.resolve("backup")),
                () -> replica.update(tx -> tx.map("map").get("key")),
                () -> replica.set("set").remove("element"),
                () -> replica.set("set").delete(),
                () -> replica.map("map").clear(),
                () -> replica.set("set").clear(),
                () -> replica.list("list").add("item"),
                () -> replica.flag("flag").disable(),
                () -> replica.disableWinsFlag("guarded").enable(),
                () -> replica.expiringMap("leases").renew("key"));
        for (int index = 0; index < calls.size(); index++) {
            waits = 0;
            calls.get(index).run();
            assertTrue(waits > 0, "call " + index);
        }
    }

    @Test
    void plainWrites_subscriptions_andTheReadsOfListeners_doNotWait() {
        replica.onChange("", _ -> replica.map("map").get("key"));
        replica.map("map").onChange(_ -> replica.names(), _ -> {});
        replica.onPush(_ -> replica.names());

        replica.map("map").put("key", 1);
        replica.map("map").putAll(Map.of("other", "x".repeat(100)));
        replica.set("set").add("element");
        replica.counter("counter").increment();
        replica.pnCounter("pn").increment();
        replica.register("register").assign(1);
        replica.flag("flag").enable();
        replica.disableWinsFlag("guarded").disable();
        replica.growOnlyFlag("done").enable();
        replica.expiringMap("leases").put("key", 1, Duration.ofMinutes(1));

        assertEquals(0, waits);
        assertEquals(0, replica.stats().listenerFailures());
    }

    @Test
    void whatAProbeAsks_doesNotWait() {
        assertEquals(0, replica.stats().objects());
        assertEquals(List.of(), replica.unreadable());
        assertTrue(replica.storageFailure().isEmpty() && replica.catchUp().isEmpty());

        assertEquals(0, waits);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3_000_000})
    void dataCountsAsProgress_onlyWhenItComesForTheFirstTime(int length) {
        try (Replica peer = Replica.builder("peer").open()) {
            peer.text("text").append("x".repeat(length));
            List<byte[]> answer = new ArrayList<>();
            peer.messagesSince(replica.version()).forEachRemaining(answer::add);

            answer.forEach(replica::receive);
            long arrivals = node.arrivals();
            answer.forEach(replica::receive);

            assertTrue(arrivals > length / 2_000_000, "each piece counts");
            assertEquals(arrivals, node.arrivals());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gets the data", "writes", "imports"})
    void exportWithoutTheData_keepsTheLastBackup_untilTheReplicaHasSomethingToSave(String way, @TempDir Path folder)
            throws IOException {
        Path file = folder.resolve("backup");
        try (Replica peer = Replica.builder("peer").open()) {
            peer.set("orders").add("milk");
            peer.exportTo(file);
        }
        byte[] backup = Files.readAllBytes(file);

        assertThrows(IllegalStateException.class, () -> replica.exportTo(file));

        assertArrayEquals(backup, Files.readAllBytes(file));
        switch (way) {
            case "writes" -> replica.set("orders").add("tea");
            case "imports" -> replica.importFrom(file);
            default -> hasData = true;
        }
        replica.exportTo(folder.resolve("next"));
        assertTrue(Files.exists(folder.resolve("next")));
    }

    @Test
    void transaction_waitsOnlyBeforeItTakesTheLock() {
        replica.update(tx -> replica.map("map").get(tx.set("set").size()));

        assertEquals(1, waits);
    }

    @Test
    void onceTheWaitIsOver_noReadAsksAgain_notEvenWithTheNextNode() {
        hasData = true;
        replica.map("map").get("key");
        node.stop();

        replica.parts().attachNode(() -> false).delayFirstReads(this::await);
        replica.map("map").get("key");

        assertEquals(1, waits);
    }
}
