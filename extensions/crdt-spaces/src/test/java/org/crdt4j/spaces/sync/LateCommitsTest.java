// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One server has accepted an upload and has not committed it yet, and the device sends it again to a server whose rule refuses it. */
@Tag("slow")
final class LateCommitsTest {

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server slow = serverThatAnswers(Verdict.accept());
    private final Server strict = serverThatAnswers(Verdict.refuse("closed"));
    private final Device ann = devices.device("ann", slow);
    private Line.Held commit;

    private Server serverThatAnswers(Verdict verdict) {
        return devices.server(database, settings -> settings, endpoint -> endpoint.rule((user, upload) -> verdict));
    }

    @BeforeEach
    void holdTheCommitOfAnUpload() {
        ann.synced("s").counter("litres").increment(1);
        ann.synced("s");
        commit = slow.process().line().holdCommitOfChanges();
        ann.space("s").counter("litres").increment(3);
        commit.awaitArrival();
        ann.goOffline("s");
        ann.cable().leadTo(strict.endpoint());
    }

    @AfterEach
    void close() {
        devices.close();
    }

    private void assertOutcome(long litres, int piecesSetAside) {
        CompletableFuture<Void> synced = ann.space("s").sync().synced();
        Line.until(() -> {
            ann.spaces().reconnect();
            return synced.isDone();
        });
        assertEquals(piecesSetAside, ann.synced("s").sync().setAside().size());
        assertEquals(litres, ann.space("s").counter("litres").value());
        assertEquals(
                litres, devices.server(database).space("s").counter("litres").value());
    }

    private void assertRefusedForGood() {
        assertOutcome(1, 1);
        commit.resume();
        Line.until(() -> !slow.process().losses().isEmpty());
        assertOutcome(1, 1);
    }

    @Test
    void theUploadIsNotRefusedWhileItCanStillBeStored() {
        ann.goOnline();
        Line.until(() -> strict.endpoint().refusals().values().stream().anyMatch(count -> count > 0));
        assertEquals(0, strict.endpoint().refusals().get(SyncReason.Kind.RULE));

        ann.goOffline("s");
        commit.resume();
        Processes.done(slow.space("s").confirm(() -> {}));
        ann.goOnline();

        assertOutcome(4, 0);
    }

    @Test
    void theUploadIsRefusedWhenTheLeaseOfTheFirstServerHasEnded() {
        slow.process().line().loseLease();

        ann.goOnline();

        assertRefusedForGood();
        assertEquals(List.of(), database.marks("s", "upload of ", "", 1));
    }

    @Test
    void aProcessThatInheritsTheIdentityOfTheFirstServerDoesNotDelayTheRefusal() {
        slow.process().line().loseLease();
        devices.server(database);

        ann.goOnline();

        assertRefusedForGood();
    }

    @Test
    void aMarkThatCouldNotBeDeletedDoesNotDelayRefusalsForGood() {
        Line.Held deletion = slow.process().line().holdBefore("mark");
        commit.resume();
        deletion.awaitArrival();
        deletion.fail();
        Line.until(() -> {
            slow.endpoint().tick();
            return database.marks("s", "upload of ", "", 1).isEmpty();
        });

        ann.space("s").counter("litres").increment(5);
        ann.goOnline();

        assertOutcome(4, 1);
    }
}
