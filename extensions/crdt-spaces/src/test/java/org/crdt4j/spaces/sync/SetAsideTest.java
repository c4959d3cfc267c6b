// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.crdt4j.spaces.sync.ClientsTest.add;
import static org.crdt4j.spaces.sync.ClientsTest.items;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unsent changes outlive their space, and a store belongs to one user. */
final class SetAsideTest {

    private final Devices devices = new Devices();
    private final Server server = devices.server(new MemoryStore());
    private final Device ann = devices.device("ann", server);
    private final Device bob = devices.device("bob", server);

    @AfterEach
    void close() {
        devices.close();
    }

    private void bobWorksOffline() {
        Space anns = ann.space("job");
        done(anns.sync().confirm(() -> {
            add(anns, "secret item");
            add(anns, "obsolete");
            anns.text("note").append("secret text.");
            anns.<String>movableList("steps").add("secret step");
            anns.<String, String>map("fields").put("price", "secret price");
        }));
        Space job = bob.synced("job");
        bob.goOffline("job");
        stored(job, () -> {
            add(job, "ladder");
            job.set("items").remove("obsolete");
            job.text("note").insert(6, " [checked]");
            job.<String>movableList("steps").add("climb");
            job.<String, String>map("fields").put("roof", "leaks");
            job.counter("hours").increment(3);
        });
    }

    private void revoke() {
        devices.access.put("bob job", Access.NONE);
        bob.goOnline();
        bob.await("job", State.DENIED);
    }

    private void grant(Access access) {
        devices.access.put("bob job", access);
        server.endpoint().accessChanged("job");
    }

    private Device restart(Device device, String user) {
        device.spaces().close();
        return devices.device(() -> user, new Cable(server.endpoint()), device.store());
    }

    private static SetAsideWork onlyWork(Device device, Kind kind) {
        List<SetAsideWork> all = device.spaces().sync().setAside();
        assertEquals(
                List.of(kind), all.stream().map(work -> work.reason().kind()).toList());
        return all.get(0);
    }

    private static void assertHasOnlyTheWorkOfBob(SetAsideWork work) {
        assertEquals("job", work.space());
        assertEquals(Set.of("fields", "hours", "items", "note", "steps"), work.objects());
        ReplicaObjects copy = work.read();
        assertEquals(Set.of("ladder"), copy.set("items").elements());
        assertEquals(" [checked]", copy.text("note").toString());
        assertEquals(List.of("climb"), copy.movableList("steps").elements());
        assertEquals(Map.of("roof", "leaks"), copy.map("fields").snapshot());
        assertEquals(3, copy.counter("hours").value());
    }

    private static void assertKeepsNothingOfOthers(Store store) {
        assertEquals(List.of(), store.list("", "", 10));
        for (Store.Mark mark : store.marks(Secrets.SPACE, "", "", 100)) {
            assertFalse(new String(mark.value(), StandardCharsets.ISO_8859_1).contains("secret"), mark.name());
        }
    }

    private void assertServerHasBoth() {
        Space job = server.space("job");
        assertEquals(Set.of("secret item", "ladder"), items(job));
        assertEquals("secret [checked] text.", job.text("note").toString());
        assertEquals(List.of("secret step", "climb"), job.movableList("steps").elements());
        assertEquals(3, job.counter("hours").value());
    }

    @Test
    void revokedWorkSurvivesARestartAndGoesUpWithoutAUseOfItsSpace() {
        bobWorksOffline();
        revoke();
        assertEquals(1, bob.space("job").sync().report().setAside());
        assertEquals(State.DENIED, bob.spaces().sync().report().state());

        Device again = restart(bob, "bob");
        assertHasOnlyTheWorkOfBob(onlyWork(again, Kind.NO_ACCESS));
        assertKeepsNothingOfOthers(again.store());
        until(() -> again.spaces().sync().report().state() == State.DENIED);
        grant(Access.WRITE);
        until(() -> again.spaces().sync().report().state() == State.STORED);
        assertServerHasBoth();
        assertEquals(List.of(), again.spaces().sync().setAside());
    }

    @Test
    void workThatIsOnlyInASnapshotIsSeparatedToo() {
        bobWorksOffline();
        Space job = bob.space("job");
        List<byte[]> state = new ArrayList<>();
        try (Replica copy = Replica.builder("copy").open()) {
            bob.store()
                    .read("job", 0)
                    .entries()
                    .forEach(entry -> ReplicaHost.of(copy).log().replay(Entries.unpack(entry.data())));
            copy.messagesSince(VersionVector.empty()).forEachRemaining(state::add);
        }
        bob.spaces().close();
        assertTrue(bob.store().snapshot(job.name(), bob.store().read("job", 0).head(), Entries.pack(state)));
        devices.access.put("bob job", Access.NONE);

        Device again = restart(bob, "bob");
        again.await("job", State.DENIED);
        assertHasOnlyTheWorkOfBob(onlyWork(again, Kind.NO_ACCESS));
        assertKeepsNothingOfOthers(again.store());
        grant(Access.WRITE);
        until(() -> again.spaces().sync().report().state() == State.STORED);
        assertServerHasBoth();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Plan:"})
    void initialContentInRevokedWorkIsNotDoubled(String ofAnn) {
        bobWorksOffline();
        bob.space("job").initialize(tx -> tx.text("plan").append("Plan:"));
        stored(bob.space("job"), () -> bob.space("job").text("plan").append(" paint"));
        revoke();
        if (!ofAnn.isEmpty()) {
            ann.space("job").initialize(tx -> tx.text("plan").append(ofAnn));
            ann.synced("job");
        }
        grant(Access.WRITE);
        until(() -> bob.spaces().sync().setAside().isEmpty());
        String plan = bob.synced("job").text("plan").toString();
        assertServerHasBoth();
        assertEquals(plan, server.space("job").text("plan").toString());
        assertEquals(ofAnn.isEmpty() ? "Plan:" : ofAnn, plan.replace(" paint", ""));
        assertTrue(plan.contains(" paint"), plan);
    }

    @Test
    void revokedWorkReturnsIfItsObjectWasWrittenAndInitialisedAgainWithoutAccess() {
        bobWorksOffline();
        bob.space("job").initialize(tx -> tx.set("tools").add("brush"));
        stored(bob.space("job"), () -> bob.space("job").set("tools").add("roller"));
        revoke();
        bob.space("job").set("tools").add("tape");
        bob.space("job").initialize(tx -> tx.set("tools").add("brush"));
        grant(Access.WRITE);

        until(() -> bob.spaces().sync().setAside().isEmpty());
        bob.synced("job");
        assertServerHasBoth();
        assertEquals(
                Set.of("brush", "roller", "tape"),
                server.space("job").set("tools").snapshot());
    }

    @Test
    void revokedWorkStaysAsideIfTheServerHasGotOtherInitialContent() {
        bobWorksOffline();
        bob.space("job").initialize(tx -> tx.text("plan").append("Plan:"));
        stored(bob.space("job"), () -> bob.space("job").text("plan").append(" paint"));
        revoke();
        ann.space("job").initialize(tx -> tx.text("plan").append("Another plan:"));
        ann.synced("job");
        grant(Access.WRITE);

        assertEquals("Another plan:", bob.synced("job").text("plan").toString());
        assertEquals(
                "Plan: paint", onlyWork(bob, Kind.OTHER).read().text("plan").toString());
    }

    @Test
    void workWaitsWhileTheUserMayOnlyRead() {
        bobWorksOffline();
        revoke();
        grant(Access.READ);
        assertEquals(Set.of("secret item", "obsolete"), items(bob.synced("job")));
        onlyWork(bob, Kind.NO_ACCESS);
        for (SyncReport report :
                List.of(bob.space("job").sync().report(), bob.spaces().sync().report())) {
            assertEquals(State.REFUSED, report.state());
            assertTrue(report.hasReason(Kind.READ_ONLY) && report.status().hasUnsent(), report.toString());
        }
        assertEquals(Kind.NO_ACCESS, ReportsTest.kindOf(bob.spaces().sync().sendAll(Duration.ofHours(1))));

        bob.goOffline("job");
        devices.access.clear();
        bob.goOnline();
        until(() -> items(server.space("job")).contains("ladder"));
        bob.synced("job");
        assertServerHasBoth();
    }

    @Test
    void workIsUnsentFromItsChangeUntilTheServerHasItOrItIsDiscarded() {
        bobWorksOffline();
        SpaceSync sync = bob.space("job").sync();
        List<SyncReport> wrong = new CopyOnWriteArrayList<>();
        devices.access.put("bob job", Access.NONE);
        /* This looks at the status whenever a frame passes. */
        bob.cable().mend();
        bob.cable().cutAt(frame -> {
            for (SyncReport report : List.of(sync.report(), bob.spaces().sync().report())) {
                if (!report.status().hasUnsent() && !items(server.space("job")).contains("ladder")) {
                    wrong.add(report);
                }
            }
            return false;
        });
        until(() -> {
            bob.spaces().reconnect();
            return sync.status().state() == State.DENIED;
        });
        assertTrue(sync.status().hasUnsent());
        grant(Access.WRITE);
        until(() -> !sync.status().hasUnsent());
        assertServerHasBoth();
        assertEquals(List.of(), wrong);

        bob.goOffline("job");
        stored(bob.space("job"), () -> add(bob.space("job"), "rope"));
        revoke();
        Device again = restart(bob, "bob");
        assertTrue(again.spaces().sync().report().status().hasUnsent());
        onlyWork(again, Kind.NO_ACCESS).discard();
        assertFalse(again.spaces().sync().report().status().hasUnsent());
    }

    @Test
    void sendAllDoesNotFailForWorkThatAnotherProgramHasDiscarded() {
        bobWorksOffline();
        revoke();
        Device other = devices.device(() -> "bob", new Cable(server.endpoint()), bob.store());
        onlyWork(other, Kind.NO_ACCESS).discard();

        done(bob.spaces().sync().sendAll(Duration.ofHours(1)));
        assertFalse(bob.spaces().sync().report().status().hasUnsent());
    }

    @Test
    void workThatAwaitsAccessKeepsItsSpaceSynchronised() {
        bobWorksOffline();
        revoke();
        bob.space("job").sync().deleteFromDevice();
        assertTrue(bob.spaces().sync().report().status().hasUnsent());
        grant(Access.WRITE);
        until(() -> bob.spaces().sync().report().state() == State.STORED);
        assertServerHasBoth();
    }

    @Test
    void revokedWorkDoesNotEnterASpaceThatWasDeletedMeanwhile() {
        bobWorksOffline();
        revoke();
        server.space("job").delete();
        grant(Access.WRITE);
        bob.synced("job");
        assertHasOnlyTheWorkOfBob(onlyWork(bob, Kind.DELETED));
        assertEquals(Set.of(), items(server.space("job")));
    }

    @Test
    void workOfADeletedSpaceStaysUntilItIsDiscarded() {
        bobWorksOffline();
        server.space("job").delete();
        bob.goOnline();
        until(() -> !bob.losses().isEmpty());
        Device again = restart(bob, "bob");
        assertEquals(Set.of(), items(again.synced("job")));
        SetAsideWork work = onlyWork(again, Kind.DELETED);
        assertHasOnlyTheWorkOfBob(work);

        work.discard();
        work.discard();
        assertEquals(0, again.spaces().sync().report().setAside());
        assertThrows(IllegalStateException.class, work::read);
        assertEquals(List.of(), restart(again, "bob").spaces().sync().setAside());
    }

    @Test
    void aResetSetsWorkAsideAndNeverSendsIt() {
        bobWorksOffline();
        assertEquals(
                Set.of("secret item", "ladder"),
                bob.space("job").sync().reset().set("items").elements());
        bob.goOnline();
        assertEquals(Set.of("secret item", "obsolete"), items(bob.synced("job")));
        assertHasOnlyTheWorkOfBob(onlyWork(bob, Kind.RESET));
        assertEquals(1, bob.space("job").sync().setAside().size());
        assertEquals(List.of(), bob.space("other").sync().setAside());
    }

    @Test
    void aResetGivesUpWorkThatAwaitsAccess() {
        bobWorksOffline();
        revoke();
        grant(Access.READ);
        bob.await("job", State.REFUSED);

        bob.space("job").sync().reset();
        bob.await("job", State.STORED);

        grant(Access.WRITE);
        Device again = restart(bob, "bob");
        assertEquals(Set.of("secret item", "obsolete"), items(again.synced("job")));
        assertHasOnlyTheWorkOfBob(onlyWork(again, Kind.RESET));
    }

    @Test
    void nothingIsSetAsideIfAllWasSentOrTheApplicationDeletesIt() {
        bobWorksOffline();
        bob.space("job").sync().deleteFromDevice();
        ann.space("job").sync().reset();
        assertEquals(List.of(), bob.spaces().sync().setAside());
        assertEquals(List.of(), ann.spaces().sync().setAside());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangeThatIsStoredWhileTheSpaceLeavesIsInTheSameCommit(boolean isOfAnotherProgram) {
        bobWorksOffline();
        Cable noNetwork = new Cable(server.endpoint());
        noNetwork.cut();
        Device writer = isOfAnotherProgram ? devices.device(() -> "bob", noNetwork, bob.store()) : bob;
        Line.Held deletion = bob.line().holdBefore("delete");
        devices.access.put("bob job", Access.NONE);
        bob.goOnline();
        deletion.awaitArrival();
        stored(writer.space("job"), () -> add(writer.space("job"), "rope"));
        if (isOfAnotherProgram) {
            writer.spaces().close();
        }
        deletion.resume();
        bob.await("job", State.DENIED);
        assertEquals(
                Set.of("ladder", "rope"),
                onlyWork(bob, Kind.NO_ACCESS).read().set("items").elements());

        grant(Access.WRITE);
        until(() -> items(server.space("job")).equals(Set.of("secret item", "ladder", "rope")));
    }

    @Test
    void aChangeThatTheDeviceCanNoLongerStoreIsSetAsideToo() {
        bobWorksOffline();
        Space job = bob.space("job");
        Line.Held deletion = bob.line().holdBefore("delete");
        devices.access.put("bob job", Access.NONE);
        bob.goOnline();
        deletion.awaitArrival();
        Line.Held commit = bob.line().holdCommitOfChanges();
        CompletableFuture<Void> onDevice =
                job.confirm(() -> job.counter("hours").increment(4));
        CompletableFuture<Void> atServer = job.sync().synced();
        commit.awaitArrival();
        deletion.resume();
        bob.await("job", State.DENIED);
        commit.resume();
        done(onDevice);
        assertEquals(Kind.NO_ACCESS, ReportsTest.kindOf(atServer));
        assertEquals(2, job.sync().setAside().size());
        until(() -> job.sync().report().setAside() == 2);
        assertEquals(
                Set.of(3L, 4L),
                job.sync().setAside().stream()
                        .map(work -> work.read().counter("hours").value())
                        .collect(Collectors.toSet()));

        grant(Access.WRITE);
        until(() -> !job.sync().status().hasUnsent());
        assertEquals(7, server.space("job").counter("hours").value());
    }

    /* The listener keeps its copy of the space open, and waits for its change while the space leaves the device. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aListenerCanWaitForAChangeThatIsSetAside(boolean isOfAnotherProgram) {
        bobWorksOffline();
        Cable noNetwork = new Cable(server.endpoint());
        noNetwork.cut();
        Device writer = isOfAnotherProgram ? devices.device(() -> "bob", noNetwork, bob.store()) : bob;
        Space job = writer.space("job");
        stored(job, () -> add(job, "ladder"));
        Line.Held deletion = bob.line().holdBefore("delete");
        devices.access.put("bob job", Access.NONE);
        bob.goOnline();
        deletion.awaitArrival();
        CompletableFuture<Void> made = new CompletableFuture<>();
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        job.counter("visits").onChange(change -> {
            if (!made.isDone()) {
                CompletableFuture<Void> onDevice =
                        job.confirm(() -> job.counter("hours").increment(4));
                made.complete(null);
                done(onDevice.handle((none, failure) ->
                        failure == null ? confirmed.complete(null) : confirmed.completeExceptionally(failure)));
            }
        });
        Line.Held commit = writer.line().holdCommitOfChanges();
        CompletableFuture<Void> visit = new CompletableFuture<>();
        new Thread(() -> {
                    job.counter("visits").increment();
                    visit.complete(null);
                })
                .start();
        done(made);
        commit.awaitArrival();
        deletion.resume();
        bob.await("job", State.DENIED);
        commit.resume();

        done(confirmed);
        assertEquals(
                7,
                job.sync().setAside().stream()
                        .mapToLong(work -> work.read().counter("hours").value())
                        .sum());
        done(visit);
        until(() -> !writer.losses().isEmpty());
        assertEquals(LostChangesException.Reason.REVOKED, writer.losses().get(0).reason());

        grant(Access.WRITE);
        until(() ->
                kindsOfWork().isEmpty() && server.space("job").counter("visits").value() == 1);
        assertEquals(7, bob.synced("job").counter("hours").value());
        assertEquals(7, server.space("job").counter("hours").value());
    }

    /* A second program without a network adds 4 hours, and the first one removes the space before these are stored. */
    private CompletableFuture<Void> changeOfAnotherProgramDuring(Runnable removal) {
        bobWorksOffline();
        Cable noNetwork = new Cable(server.endpoint());
        noNetwork.cut();
        Device other = devices.device(() -> "bob", noNetwork, bob.store());
        Space job = other.space("job");
        stored(job, () -> add(job, "ladder"));
        Line.Held commit = other.line().holdCommitOfChanges();
        CompletableFuture<Void> onDevice =
                job.confirm(() -> job.counter("hours").increment(4));
        commit.awaitArrival();
        removal.run();
        commit.resume();
        done(onDevice.exceptionally(failure -> null));
        other.spaces().close();
        return onDevice;
    }

    @Test
    void anUnstoredChangeOfAnotherProgramIsRevokedWorkToo() {
        done(changeOfAnotherProgramDuring(this::revoke));
        assertEquals(List.of(Kind.NO_ACCESS, Kind.NO_ACCESS), kindsOfWork());

        grant(Access.WRITE);
        until(() -> kindsOfWork().isEmpty() && bob.status("job").state() == State.STORED);
        assertEquals(7, server.space("job").counter("hours").value());
    }

    @Test
    void anUnstoredChangeOfAnotherProgramIsNotConfirmedAfterAReset() {
        assertTrue(changeOfAnotherProgramDuring(() -> bob.space("job").sync().reset())
                .isCompletedExceptionally());
        assertEquals(List.of(Kind.RESET, Kind.RESET), kindsOfWork());
    }

    private List<Kind> kindsOfWork() {
        return bob.spaces().sync().setAside().stream()
                .map(work -> work.reason().kind())
                .toList();
    }

    @Test
    void anotherUserNeitherSignsNorDropsAnything() {
        bobWorksOffline();
        devices.access.put("eve job", Access.NONE);
        for (String user : List.of("ann", "eve")) {
            Device other = restart(bob, user);
            assertEquals(
                    Kind.OTHER_USER,
                    ReportsTest.kindOf(other.space("job").sync().synced()));
            assertTrue(other.space("job").sync().report().hasReason(Kind.OTHER_USER));
            assertFalse(other.cable().frames.stream().anyMatch(Frame.Sync.class::isInstance));
            other.spaces().close();
        }
        restart(bob, "bob").synced("job");
        assertServerHasBoth();
    }

    @Test
    void aStorePassesToARenamedUserOnRequest() {
        bobWorksOffline();
        Device renamed = restart(bob, "robert");
        until(() -> renamed.spaces().sync().report().hasReason(Kind.OTHER_USER));
        renamed.spaces().sync().forgetUser();
        renamed.synced("job");
        assertServerHasBoth();
    }

    @Test
    void aNamedUserIsCheckedWithoutANetwork() {
        bobWorksOffline();
        bob.spaces().close();
        SpacesBuilder builder = Spaces.builder("device").server(bob.cable(), () -> "token");
        builder.store(new Line(bob.store()).store()).user("ann");
        assertEquals(
                Kind.OTHER_USER,
                assertThrows(SyncException.class, builder::open).reason().kind());
        try (Spaces again =
                builder.store(new Line(bob.store()).store()).user("bob").open()) {
            assertTrue(again.sync().report().status().hasUnsent());
        }
    }
}
