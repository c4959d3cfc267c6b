// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A confirm has the outcome of its own events, and its failure says whether they may still be sent. */
final class ConfirmOutcomesTest {

    private final Devices devices = new Devices();
    private final Server server = devices.server(
            new MemoryStore(),
            settings -> settings,
            endpoint -> endpoint.maxMessageBytes(64 << 10)
                    .rule((user, upload) -> upload.names().contains("approved")
                            ? Verdict.refuse("only the office approves")
                            : Verdict.accept()));
    private final Device ann = devices.device("ann", server);
    private final Space job = ann.synced("job");

    @AfterEach
    void close() {
        devices.close();
    }

    private static void assertFails(Kind kind, boolean mayStillBeSent, CompletableFuture<Void> future) {
        SyncException failure = assertInstanceOf(SyncException.class, done(future.handle((result, thrown) -> thrown)));
        assertEquals(kind, failure.reason().kind());
        assertEquals(mayStillBeSent, failure.mayStillBeSent());
    }

    private void work() {
        job.counter("hours").increment(8);
    }

    private void approve() {
        job.flag("approved").enable();
    }

    private long hoursAtServer() {
        return server.space("job").counter("hours").value();
    }

    private CompletableFuture<Void> workOffline() {
        ann.goOffline("job");
        CompletableFuture<Void> future = job.sync().confirm(this::work);
        done(job.confirm(() -> {}));
        return future;
    }

    @Test
    void aRefusedChangeOfAnotherThreadDoesNotCount() {
        done(job.sync().confirm(() -> {
            work();
            done(CompletableFuture.runAsync(this::approve, task -> new Thread(task).start()));
            work();
        }));
        assertEquals(16, hoursAtServer());
    }

    @Test
    void anOuterConfirmIncludesTheInnerOne() {
        List<CompletableFuture<Void>> inner = new ArrayList<>();
        CompletableFuture<Void> outer = job.sync().confirm(() -> {
            inner.add(job.sync().confirm(this::work));
            inner.add(job.sync().confirm(this::approve));
        });
        done(inner.get(0));
        assertFails(Kind.RULE, false, inner.get(1));
        assertFails(Kind.RULE, true, outer); // repeating all of it would count the hours twice
        assertEquals(8, hoursAtServer());
    }

    @Test
    void aRefusalCountsWhileTheCodeIsStillRunning() {
        assertFails(Kind.RULE, false, job.sync().confirm(() -> {
            approve();
            ann.synced("job");
        }));
    }

    @Test
    void refusedInitialContentMayStillBeSent() {
        assertFails(
                Kind.RULE,
                true,
                job.sync()
                        .confirm(() ->
                                job.initialize(tx -> tx.counter("approved").increment())));
        done(job.sync().confirm(this::work));
    }

    @Test
    void aValueThatIsHeldBackMayStillBeSent() {
        ann.goOffline("job");
        CompletableFuture<Void> photo =
                job.sync().confirm(() -> job.register("photo").assign("x".repeat(100_000)));
        CompletableFuture<Void> hours = job.sync().confirm(this::work);
        ann.goOnline();
        assertFails(Kind.LIMIT, true, photo);
        done(hours);
    }

    @Test
    void aChangeOfAReaderMayStillBeSent() {
        devices.access.put("ann plan", Access.READ);
        Space plan = ann.synced("plan");
        assertFails(
                Kind.READ_ONLY,
                true,
                plan.sync().confirm(() -> plan.counter("n").increment()));
    }

    @Test
    void revokedWorkMayStillBeSent() {
        done(job.sync().confirm(this::work));
        CompletableFuture<Void> future = workOffline();
        devices.access.put("ann job", Access.NONE);
        ann.goOnline();
        assertFails(Kind.NO_ACCESS, true, future);
    }

    @Test
    void aChangeMayStillBeSentAfterClosing() {
        CompletableFuture<Void> future = workOffline();
        ann.spaces().close();
        assertFails(Kind.CLOSED, true, future);
    }

    @Test
    void aChangeMayStillBeSentAfterTheTimeOfSendAll() {
        var unused = workOffline();
        Duration timeout = Duration.ofHours(1);
        CompletableFuture<Void> all = ann.spaces().sync().sendAll(timeout);
        until(() -> {
            ann.cable().fire(timeout::equals);
            return all.isDone();
        });
        SyncException failure = assertInstanceOf(SyncException.class, done(all.handle((result, thrown) -> thrown)));
        assertTrue(failure.mayStillBeSent());
    }

    @Test
    void aChangeIsNeverSentAfterAReset() {
        CompletableFuture<Void> future = workOffline();
        var unused = job.sync().reset();
        assertFails(Kind.RESET, false, future);
    }

    @Test
    void aChangeThatTheDeviceHasNotStoredIsNeverSentAfterItsDeletion() {
        Line.Held commit = ann.line().holdCommitOfChanges();
        ann.goOffline("job");
        CompletableFuture<Void> future = job.sync().confirm(this::work);
        commit.awaitArrival();
        var unused = job.sync().deleteFromDevice();
        commit.resume();
        assertFails(Kind.OTHER, false, future);
    }

    @Test
    void aChangeWhoseAnswerWasLostMayBeAtTheServerAfterAReset() {
        ann.cable().cutAt(Frame.State.class::isInstance);
        CompletableFuture<Void> future = job.sync().confirm(this::work);
        ann.await("job", SyncStatus.State.OFFLINE);
        var unused = job.sync().reset();
        assertFails(Kind.RESET, true, future);
        assertEquals(8, hoursAtServer());
    }

    @Test
    void aChangeIsNeverSentAfterTheServerHasDeletedItsSpace() {
        done(job.sync().confirm(this::work));
        CompletableFuture<Void> future = workOffline();
        server.space("job").delete();
        ann.goOnline();
        assertFails(Kind.DELETED, false, future);
    }

    @Test
    void aCancelledConfirmIsForgotten() {
        WeakReference<Object> cancelled = cancel(workOffline());
        until(() -> {
            System.gc();
            return cancelled.get() == null;
        });
    }

    @Test
    void aCancelledSendAllIsForgotten() {
        var unused = workOffline();
        WeakReference<Object> cancelled = cancel(waitingSendAll());
        until(() -> {
            System.gc();
            return cancelled.get() == null;
        });
    }

    private CompletableFuture<Void> waitingSendAll() {
        CompletableFuture<Void> all = ann.spaces().sync().sendAll(Duration.ofDays(1));
        until(() -> ann.cable().timers.stream().anyMatch(timer -> timer.delay().toDays() == 1));
        return all;
    }

    private static WeakReference<Object> cancel(CompletableFuture<Void> future) {
        future.cancel(false);
        return new WeakReference<>(future);
    }
}
