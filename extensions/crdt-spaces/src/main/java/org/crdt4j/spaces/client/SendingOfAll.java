// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncReport;
import org.crdt4j.spaces.threads.Waiters;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/** One call of {@code sendAll}. The connection's queue owns it until all its parts are done. */
final class SendingOfAll {

    private final Client client;
    private final Duration timeout;
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final Map<Track, Receipts.Receipt> parts = new LinkedHashMap<>();
    private final Runnable interrupted;
    private boolean isTimed;
    private boolean hasAllParts;

    SendingOfAll(Client client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
        interrupted = client.outlasting(() -> result.completeExceptionally(new SyncException(Reasons.INTERRUPTED)));
    }

    /** Returns the future for the application. Thread-safe. */
    CompletableFuture<Void> begin() {
        post(() -> after(client.otherPrograms.check(), this::readSetAsideWork));
        return result;
    }

    private void post(Runnable step) {
        client.post(
                () -> {
                    try {
                        step.run();
                    } catch (RuntimeException failure) {
                        failOnDevice(failure);
                    } catch (Error failure) {
                        interrupted.run();
                        throw failure;
                    }
                },
                () -> fail(Reasons.CLOSED));
    }

    private void failOnDevice(Throwable failure) {
        fail(Reasons.ofDevice(failure, String.valueOf(failure.getMessage())));
    }

    private void fail(SyncReason reason) {
        client.futures.execute(() -> result.completeExceptionally(new SyncException(reason)));
    }

    /* Goes on when the queues of some spaces have done their steps. */
    private void after(CompletableFuture<Void> steps, Runnable next) {
        if (!steps.isDone()) { // a space may be in a long update
            startTimer();
        }
        Shortage.whenDone(
                steps,
                (done, failure) -> {
                    if (failure == null) {
                        post(next);
                    } else {
                        failOnDevice(failure.getCause() == null ? failure : failure.getCause());
                    }
                },
                interrupted);
    }

    /* No notification tells that another program has discarded work. The reports have to show that before the future completes. */
    private void readSetAsideWork() {
        client.setAsideStore.load();
        List<CompletableFuture<Void>> reports = new ArrayList<>();
        for (Track track : client.tracks.active()) {
            SyncReport report = track.report.get();
            if (!hasSomethingToSend(track)
                    && (report.status().hasUnsent()
                            || report.setAside() != ListedWork.count(client.setAsideStore.of(track.space)))) {
                CompletableFuture<Void> shown = new CompletableFuture<>();
                track.queue.post(() -> shown.complete(null), () -> shown.complete(null));
                reports.add(shown);
            }
        }
        after(CompletableFuture.allOf(reports.toArray(CompletableFuture<?>[]::new)), this::send);
    }

    private boolean hasSomethingToSend(Track track) {
        return track.hasUnsent()
                || client.setAsideStore.awaitsAccess(track.space)
                || !client.setAsideStore.heldBack(track.space).isEmpty();
    }

    private void send() {
        for (Track track : client.tracks.active()) {
            if (hasSomethingToSend(track)) {
                Receipts.Receipt part = track.receipts.open();
                track.receipts.list(part);
                parts.put(track, part);
                track.await(part);
                Waiters.passCancellation(result, part.future);
            }
        }
        hasAllParts = true;
        if (!parts.isEmpty()) {
            client.connection.reconnect();
            startTimer();
        }
        Runnable end = client.outlasting(this::end);
        var unused = CompletableFuture.allOf(
                        parts.values().stream().map(part -> part.future).toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, failure) -> end.run());
    }

    /* The network cannot cancel a timer, so the timer lets go of a call that has ended. */
    private void startTimer() {
        if (!isTimed) {
            isTimed = true;
            AtomicReference<@Nullable SendingOfAll> waiting = new AtomicReference<>(this);
            var unused = result.whenComplete((done, failure) -> waiting.set(null));
            client.after(timeout, () -> Optional.ofNullable(waiting.get()).ifPresent(SendingOfAll::giveUp));
        }
    }

    private void giveUp() {
        if (!hasAllParts) {
            fail(Reasons.TOO_SLOW);
        }
        parts.forEach((track, part) ->
                track.receipts.failNow(part, track.report.get().reason().orElse(Reasons.TOO_SLOW), true));
    }

    /* A user who may only read is synchronised, although the work that was set aside has not been sent. */
    private void end() {
        parts.forEach((track, part) -> {
            Throwable failure = part.future.handle((done, thrown) -> thrown).join();
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (client.setAsideStore.awaitsAccess(track.space)) {
                result.completeExceptionally(new SyncException(track.space, Reasons.STILL_SET_ASIDE, true));
            }
            client.setAsideStore.heldBack(track.space).stream()
                    .findFirst()
                    .ifPresent(
                            work -> result.completeExceptionally(new SyncException(track.space, work.reason(), true)));
        });
        result.complete(null);
    }
}
