// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client does with a server that behaves. */
final class ClientsTest {

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server server = devices.server(database, SpacesBuilder::keepHistory, limits -> limits);
    private final Device ann = devices.device("ann", server);
    private final Device bob = devices.device("bob", server);

    @AfterEach
    void close() {
        devices.close();
    }

    static Set<String> items(Space space) {
        return space.<String>set("items").elements();
    }

    static void add(Space space, String item) {
        space.<String>set("items").add(item);
    }

    @Test
    void aChangeReachesTheListenerOfAnotherClient() {
        CompletableFuture<String> heard = new CompletableFuture<>();
        var unused = bob.space("list").onChange("", change -> heard.complete(change.name()));
        add(ann.space("list"), "milk");
        assertEquals("items", done(heard));
        assertEquals(Set.of("milk"), items(bob.space("list")));
        assertEquals(new SyncStatus(State.STORED, false, 0, 0, ""), ann.await("list", State.STORED));
    }

    @Test
    void theStatusHasChangedWhenAFutureCompletes() {
        Space list = ann.space("list");
        for (int round = 0; round < 20; round++) {
            done(list.sync().confirm(list.counter("n")::increment));
            assertFalse(list.sync().status().hasUnsent());
        }
    }

    @Test
    void offlineChangesMergeAtAllServers() {
        Server other = devices.server(database);
        Device cy = devices.device("cy", other);
        ann.synced("list");
        ann.goOffline("list");
        add(ann.space("list"), "milk");
        add(cy.space("list"), "tea");
        stored(server.space("list"), () -> add(server.space("list"), "rye"));
        assertTrue(ann.status("list").hasUnsent());
        assertEquals(State.OFFLINE, ann.status("list").state());

        ann.goOnline();
        until(() -> items(cy.space("list")).size() == 3);
        until(() -> items(ann.space("list")).size() == 3);
        assertEquals(Set.of("milk", "tea", "rye"), items(bob.synced("list")));
    }

    @Test
    void theHistoryNamesTheUserOfTheSession() {
        done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "milk")));
        done(bob.space("list").sync().confirm(() -> add(bob.space("list"), "tea")));
        assertEquals(
                List.of("ann", "bob"),
                database.read("list", 0).entries().stream()
                        .map(Store.Entry::author)
                        .toList());
    }

    @Test
    void aServerSendsNothingBeforeItIsStored() {
        add(ann.space("list"), "milk");
        ann.synced("list");
        bob.synced("list");
        Line.Held commit = server.process().line().holdBefore("append");
        CompletableFuture<Void> confirmed = ann.space("list").sync().confirm(() -> add(ann.space("list"), "tea"));
        commit.awaitArrival();
        bob.cable().frames.clear();
        CompletableFuture<Void> asked = bob.space("list").sync().synced();
        until(() -> bob.cable().frames.stream().anyMatch(Frame.Sync.class::isInstance));
        bob.synced("another"); // its answer overtakes the other one

        assertEquals(Set.of("milk"), items(bob.space("list")));
        assertFalse(confirmed.isDone() || asked.isDone());
        commit.resume();
        done(confirmed);
        done(asked);
        assertEquals(Set.of("milk", "tea"), items(bob.space("list")));
    }

    @Test
    void aClientSendsNothingBeforeItIsStored() {
        add(ann.space("list"), "milk");
        ann.synced("list");
        Line.Held commit = ann.line().holdBefore("append");
        add(ann.space("list"), "tea");
        commit.awaitArrival();
        ann.synced("another");

        assertEquals(Set.of("milk"), items(server.space("list")));
        commit.resume();
        until(() -> items(server.space("list")).size() == 2);
    }

    @Test
    void anUploadWhoseAnswerWasLostCountsOnce() {
        ann.synced("list");
        ann.cable().cutAt(Frame.State.class::isInstance);
        ann.space("list").counter("n").increment();
        until(ann.cable()::isCut);
        ann.await("list", State.OFFLINE);
        ann.space("list").counter("n").increment();
        ann.goOnline();
        ann.synced("list");
        assertEquals(2, server.space("list").counter("n").value());
    }

    @Test
    void unsentChangesGoUpAfterARestartWithoutAUseOfTheirSpaces() {
        ann.synced("known");
        ann.goOffline("known");
        add(ann.space("known"), "milk");
        add(ann.space("new"), "tea");
        ann.spaces().close();

        devices.device(() -> "ann", new Cable(server.endpoint()), ann.store());
        until(() ->
                items(server.space("known")).size() + items(server.space("new")).size() == 2);
    }

    @Test
    void aReaderIsRefusedAndGetsItsChangesBackByAReset() {
        devices.access.put("bob list", Access.READ);
        add(ann.space("list"), "milk");
        ann.synced("list");
        CompletableFuture<Void> confirmed = bob.space("list").sync().confirm(() -> add(bob.space("list"), "beer"));
        assertEquals("space 'list' is not synchronised: the user may only read the space", failureOf(confirmed));
        assertTrue(bob.await("list", State.REFUSED).hasUnsent());
        add(ann.space("list"), "tea");
        until(() -> items(bob.space("list")).size() == 3);

        ReplicaObjects copy = bob.space("list").sync().reset();
        assertEquals(Set.of("milk", "tea", "beer"), copy.set("items").elements());
        assertEquals(Set.of("milk", "tea"), items(bob.synced("list")));
        assertFalse(bob.await("list", State.STORED).hasUnsent());
        assertEquals(List.of(), bob.losses());
    }

    static String failureOf(CompletableFuture<Void> future) {
        Throwable failure = assertThrows(CompletionException.class, () -> done(future));
        return assertInstanceOf(SyncException.class, failure.getCause()).getMessage();
    }

    @Test
    void changesAfterAResetAreNotTakenForOldOnes() {
        add(ann.space("list"), "milk");
        ann.synced("list");
        ann.goOffline("list");
        ann.space("list").sync().reset();
        add(ann.space("list"), "tea");
        ann.goOnline();
        assertEquals(Set.of("milk", "tea"), items(ann.synced("list")));
        assertEquals(Set.of("milk", "tea"), items(server.space("list")));
    }

    @Test
    void refusedChangesGoUpWhenAccessIsGranted() {
        devices.access.put("bob shared", Access.READ);
        devices.access.put("bob own", Access.NONE);
        add(bob.space("shared"), "milk");
        add(bob.space("own"), "tea");
        bob.await("shared", State.REFUSED);
        assertTrue(bob.await("own", State.DENIED).hasUnsent());

        devices.access.clear();
        server.endpoint().accessChanged();
        until(() -> items(server.space("shared")).size()
                        + items(server.space("own")).size()
                == 2);
        bob.await("own", State.STORED);
    }

    @Test
    void aRevokedSpaceLeavesTheDeviceOfAnotherServerAtOnce() {
        Device cy = devices.device("cy", devices.server(database));
        done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "milk")));
        assertEquals(Set.of("milk"), items(cy.synced("list")));

        devices.access.put("cy list", Access.NONE);
        server.endpoint().accessChanged("list");
        cy.await("list", State.DENIED);
        assertEquals(Set.of(), items(cy.space("list")));
        assertEquals(List.of(), cy.store().list("", "", 10));
        assertEquals(List.of(), cy.losses());
    }

    @Test
    void aRevokedUserGetsNothingMoreAndHearsOfUnsentChanges() {
        add(bob.space("list"), "milk");
        bob.synced("list");
        bob.goOffline("list");
        stored(bob.space("list"), () -> add(bob.space("list"), "beer"));
        devices.access.put("bob list", Access.NONE);
        done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "secret")));
        bob.cable().frames.clear();
        bob.goOnline();

        until(() -> !bob.losses().isEmpty());
        assertEquals(LostChangesException.Reason.REVOKED, bob.losses().get(0).reason());
        assertEquals(
                Set.of("milk", "beer"), bob.losses().get(0).copy().set("items").elements());
        assertFalse(bob.cable().frames.stream().anyMatch(Frame.State.class::isInstance));
        assertTrue(bob.await("list", State.DENIED).hasUnsent(), "the work awaits access");
    }

    @Test
    void aDeletedSpaceStaysDeleted() {
        add(ann.space("list"), "milk");
        ann.synced("list");
        bob.synced("list");
        bob.goOffline("list");
        CompletableFuture<Void> confirmed = bob.space("list").sync().confirm(() -> add(bob.space("list"), "beer"));
        server.space("list").delete();
        until(() -> items(ann.space("list")).isEmpty());
        bob.goOnline();

        assertTrue(failureOf(confirmed).contains("deleted"));
        until(() -> !bob.losses().isEmpty());
        assertEquals(LostChangesException.Reason.DELETED, bob.losses().get(0).reason());
        add(bob.space("list"), "tea");
        bob.synced("list");
        assertEquals(Set.of("tea"), items(ann.synced("list")));
        assertEquals(List.of(), ann.losses());
    }

    @Test
    void aChangeToASpaceThatWasSeenEmptyDoesNotFailForTheDeletion() {
        add(ann.space("list"), "milk");
        Space list = ann.synced("list");
        Line.Held deletion = ann.line().holdAfter("delete");
        server.space("list").delete();
        until(() -> items(list).isEmpty());

        CompletableFuture<Void> confirmed = list.sync().confirm(() -> add(list, "tea"));
        deletion.resume();

        done(confirmed);
        assertEquals(Set.of("tea"), items(server.space("list")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallThatTheDeletionOfItsSpaceOvertakesFailsOnlyIfChangesWereLost(boolean hasUnsent) {
        add(ann.space("list"), "milk");
        Space list = ann.synced("list");
        ann.goOffline("list");
        if (hasUnsent) {
            stored(list, () -> add(list, "tea"));
        }
        server.space("list").delete();
        stored(server.space("list"), () -> add(server.space("list"), "bread"));
        Line.Held deletion = ann.line().holdBefore("delete");
        ann.goOnline();
        deletion.awaitArrival();

        CompletableFuture<Void> synced = list.sync().synced(); // the client takes the call only after the deletion
        deletion.resume();

        if (hasUnsent) {
            assertEquals(SyncReason.Kind.DELETED, ReportsTest.kindOf(synced));
        } else {
            done(synced);
            assertEquals(Set.of("bread"), items(list));
        }
    }

    @Test
    void aCallAfterAGrantDoesNotFailForADenialThatWasOnItsWay() {
        devices.access.put("ann list", Access.NONE);
        CompletableFuture<CompletableFuture<Void>> later = new CompletableFuture<>();
        ann.cable().cutAt(frame -> {
            if (frame instanceof Frame.Declined && !later.isDone()) {
                devices.access.clear();
                later.complete(ann.space("list").sync().synced());
            }
            return false;
        });
        ann.space("list").sync().status();

        done(done(later));
    }

    @Test
    void aSpaceThatWasLeftIsNotSynchronisedUntilItsNextUse() {
        add(ann.space("list"), "milk");
        ann.synced("list");
        bob.synced("list").sync().deleteFromDevice();
        bob.synced("another");
        bob.cable().frames.clear();
        done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "tea")));
        bob.synced("another");

        assertFalse(bob.cable().frames.contains(new Frame.Changed("list")));
        assertEquals(List.of(), bob.store().list("", "", 10));
        until(() -> items(bob.space("list")).size() == 2);
    }

    @Test
    void aClientNeitherDeletesNorImportsNorServes() {
        assertThrows(IllegalStateException.class, () -> ann.space("list").delete());
        assertThrows(IllegalStateException.class, () -> ann.space("list").importFrom(Path.of("export")));
        assertThrows(IllegalStateException.class, () -> server.space("list").sync());
        assertThrows(
                IllegalArgumentException.class,
                () -> SpaceEndpoint.builder(
                        ann.spaces(), (token, handshake) -> Optional.of(token), (user, space) -> Access.NONE));
        assertThrows(IllegalArgumentException.class, () -> ClientNetwork.webSocket(URI.create("https://localhost/")));
    }

    @Test
    void closingFailsTheFuturesThatWaitForTheServer() {
        ann.goOffline("list");
        CompletableFuture<Void> confirmed = ann.space("list").sync().confirm(() -> add(ann.space("list"), "milk"));
        ann.spaces().close();
        assertTrue(failureOf(confirmed).contains("closed"));
        assertThrows(IllegalStateException.class, () -> ann.space("list").sync().reset());
    }
}
