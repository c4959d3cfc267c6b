// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.sync.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The real {@link Spaces#close} of a server and of a device, while the store is away. The server has an upload rule. */
@Tag("slow")
final class CloseInAFaultTest {

    private static final Set<String> ALL = Set.of("bread", "milk", "tea", "jam");

    enum Fault {
        OUTAGE,
        COMMIT_IN_DOUBT,
        FAILOVER,
        FAILOVER_TO_A_LAGGING_STANDBY
    }

    private final Devices devices = new Devices();
    private final MemoryStore primary = new MemoryStore();
    private final Server server = devices.server(
            primary, settings -> settings, endpoint -> endpoint.rule((user, upload) -> Verdict.accept()));
    private final Line line = server.process().line();
    private final Device ann = devices.device("ann", server);
    private Store laggingStandby;

    @BeforeEach
    void confirmTwoItems() {
        add(ann.synced("list"), "bread");
        ann.synced("list");
        laggingStandby = Devices.backup(primary);
        stored(server.space("list"), () -> add(server.space("list"), "milk"));
        ann.synced("list");
    }

    @AfterEach
    void close() {
        devices.close();
    }

    private static void add(Space list, String item) {
        list.update(tx -> {
            tx.<String>set("items").add(item);
            tx.counter("count").increment();
        });
    }

    private static void assertHasOnce(Set<String> items, Space list) {
        assertEquals(items, list.set("items").snapshot());
        assertEquals(items.size(), list.counter("count").value());
    }

    /* The database goes away during the commit of an upload, and the server then adds an item itself. */
    private void loseTheDatabase(Fault fault) {
        Line.Held commit = line.holdCommitOfChanges();
        add(ann.space("list"), "tea");
        commit.awaitArrival();
        if (fault == Fault.COMMIT_IN_DOUBT) {
            Line.Held answer = line.holdAfter("append");
            commit.resume();
            answer.awaitArrival();
            commit = answer;
        }
        line.cut();
        commit.fail();
        add(server.space("list"), "jam");
    }

    /* Returns the primary. */
    private Store bringTheDatabaseBack(Fault fault) {
        Store next = switch (fault) {
            case OUTAGE, COMMIT_IN_DOUBT -> primary;
            case FAILOVER -> Devices.backup(primary);
            case FAILOVER_TO_A_LAGGING_STANDBY -> laggingStandby;
        };
        if (next != primary) {
            line.failOverTo(next);
        }
        line.mend();
        return next;
    }

    private static void awaitAFailedCommit(Line cut) {
        int before = cut.calls("append");
        until(() -> cut.calls("append") > before + 1);
    }

    @ParameterizedTest
    @EnumSource
    void aServer_storesAll_whenTheDatabaseIsBack(Fault fault) {
        loseTheDatabase(fault);
        CompletableFuture<Void> closed = new Stepped(server.process().spaces()).closeInBackground();
        awaitAFailedCommit(line);

        Store database = bringTheDatabaseBack(fault);

        done(closed);
        assertHasOnce(ALL, devices.server(database).space("list"));
        assertEquals(List.of(), server.process().losses());
    }

    @Test
    void aServer_throws_andHandsItsChangesToOnLost_ifTheDatabaseStaysAway() {
        Server hasty =
                devices.server(primary, settings -> settings.patience(Duration.ofMillis(1)), endpoint -> endpoint);
        assertHasOnce(Set.of("bread", "milk"), hasty.space("list"));
        hasty.process().line().cut();
        add(hasty.space("list"), "jam");

        assertThrows(StoreException.class, hasty.process().spaces()::close);

        LostChangesException loss = hasty.process().losses().get(0);
        assertEquals(LostChangesException.Reason.CLOSED, loss.reason());
        assertEquals(Set.of("bread", "milk", "jam"), loss.copy().set("items").snapshot());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void aDevice_doesNotWaitForTheDatabase_andItsNextStartSendsTheRest(Fault fault) {
        loseTheDatabase(fault);
        add(ann.space("list"), "rice");

        ann.spaces().close();

        Store database = bringTheDatabaseBack(fault);
        stored(server.space("list"), () -> {});
        Device again = devices.device(() -> "ann", new Cable(server.endpoint()), ann.store());
        Set<String> items = Set.of("bread", "milk", "tea", "jam", "rice");
        assertHasOnce(items, again.synced("list"));
        assertHasOnce(items, devices.server(database).space("list"));
        assertEquals(List.of(), ann.losses());
    }

    @Test
    void aDevice_waitsForItsOwnFile() {
        ann.line().cut();
        add(ann.space("list"), "tea");
        CompletableFuture<Void> closed = new Stepped(ann.spaces()).closeInBackground();
        awaitAFailedCommit(ann.line());

        ann.line().mend();

        done(closed);
        Device again = devices.device(() -> "ann", new Cable(server.endpoint()), ann.store());
        assertHasOnce(Set.of("bread", "milk", "tea"), again.synced("list"));
        assertEquals(List.of(), ann.losses());
    }
}
