// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.sync.DeviceSync;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncReport;

/** What the application holds of the synchronisation of all spaces. Thread-safe. */
final class DeviceHandle implements DeviceSync {

    /* A longer time stands for no limit, and would not fit into nanoseconds. */
    private static final Duration DECADE = Duration.ofDays(3_650);

    private final Client client;

    DeviceHandle(Client client) {
        this.client = client;
    }

    @Override
    public SyncReport report() {
        return client.overview.report.get();
    }

    @Override
    public Subscription onReport(Consumer<? super SyncReport> listener) {
        return client.overview.report.listen(listener);
    }

    @Override
    public CompletableFuture<Void> sendAll(Duration timeout) {
        if (Objects.requireNonNull(timeout, "timeout").isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout must be positive, not " + timeout);
        }
        CompletableFuture<Void> result = new CompletableFuture<>();
        Duration limit = timeout.compareTo(DECADE) > 0 ? DECADE : timeout;
        client.post(() -> begin(limit, result), () -> fail(result, Reasons.CLOSED));
        return result;
    }

    private void fail(CompletableFuture<Void> result, SyncReason reason) {
        client.callbacks.execute(() -> result.completeExceptionally(new SyncException(reason)));
    }

    private void begin(Duration timeout, CompletableFuture<Void> result) {
        try {
            client.otherPrograms.check();
            client.shelf.load(); // no notification tells that another program has discarded work
        } catch (RuntimeException failure) {
            fail(result, Reasons.ofDevice(failure, String.valueOf(failure.getMessage())));
            return;
        }
        Map<Track, CompletableFuture<Void>> parts = new LinkedHashMap<>();
        for (Track track : client.tracks.active()) {
            if (track.hasUnsent()
                    || client.shelf.awaitsAccess(track.space)
                    || !client.shelf.heldBack(track.space).isEmpty()) {
                CompletableFuture<Void> part = new CompletableFuture<>();
                parts.put(track, part);
                client.await(track, track.drops.get(), true, Track.NO_EDIT, part);
            }
        }
        if (!parts.isEmpty()) {
            client.connection.reconnect();
            client.after(timeout, () -> parts.forEach(this::giveUp));
        }
        var unused = CompletableFuture.allOf(parts.values().toArray(CompletableFuture<?>[]::new))
                .whenCompleteAsync((done, failure) -> end(parts, result), client.callbacks);
    }

    private void giveUp(Track track, CompletableFuture<Void> part) {
        if (!part.isDone()) {
            track.fail(part, track.report.get().reason().orElse(Reasons.TOO_SLOW));
        }
    }

    /* A user who may only read is synchronised, although the work that was set aside has not been sent. */
    private void end(Map<Track, CompletableFuture<Void>> parts, CompletableFuture<Void> result) {
        parts.forEach((track, part) -> {
            Throwable failure = part.handle((done, thrown) -> thrown).join();
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (client.shelf.awaitsAccess(track.space)) {
                result.completeExceptionally(new SyncException(track.space, Reasons.STILL_SET_ASIDE));
            }
            client.shelf.heldBack(track.space).stream()
                    .findFirst()
                    .ifPresent(work -> result.completeExceptionally(new SyncException(track.space, work.reason())));
        });
        result.complete(null);
    }

    @Override
    public List<SetAsideWork> setAside() {
        return client.shelf.list();
    }

    @Override
    public void forgetUser() {
        Owner.forget(client.spaces.store());
        client.reconnect();
    }
}
