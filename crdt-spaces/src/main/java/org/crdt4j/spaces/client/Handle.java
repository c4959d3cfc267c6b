// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.sync.Presence;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SpaceSync;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncReport;
import org.crdt4j.spaces.sync.SyncStatus;
import org.jspecify.annotations.Nullable;

/** What the application holds of a space's synchronisation. Thread-safe. */
final class Handle implements SpaceSync {

    private final Client client;
    private final String space;

    Handle(Client client, String space) {
        this.client = client;
        this.space = space;
    }

    @Override
    public SyncStatus status() {
        return report().status();
    }

    @Override
    public Subscription onStatus(Consumer<? super SyncStatus> listener) {
        return client.track(space).report.listen(SyncReport::status, listener);
    }

    @Override
    public SyncReport report() {
        return client.track(space).report.get();
    }

    @Override
    public Subscription onReport(Consumer<? super SyncReport> listener) {
        return client.track(space).report.listen(listener);
    }

    @Override
    public CompletableFuture<Void> confirm(Runnable changes) {
        Objects.requireNonNull(changes, "changes");
        Track track = client.track(space);
        AtomicReference<CausalContext> made = new AtomicReference<>(CausalContext.empty());
        CompletableFuture<Void> sent = confirm(() -> made.set(eventsOf(changes)), true);
        return unlessRefused(sent, () -> {
            CausalContext events = track.heldBack.withoutRepetitions(Objects.requireNonNull(made.get()));
            SyncReason refusal = track.refused.reasonFor(events);
            return refusal == null ? track.heldBack.reasonFor(events) : refusal;
        });
    }

    private CompletableFuture<Void> unlessRefused(CompletableFuture<Void> sent, Supplier<@Nullable SyncReason> reason) {
        CompletableFuture<Void> future = new CompletableFuture<>();
        var unused = sent.whenComplete((done, failure) -> {
            SyncReason refusal = reason.get();
            if (refusal != null || failure != null) { // the server confirms withdrawn events too, without their content
                future.completeExceptionally(refusal == null ? failure : new SyncException(space, refusal));
            } else {
                future.complete(null);
            }
        });
        return future;
    }

    /* returns the events that the space gets while some code runs */
    private CausalContext eventsOf(Runnable changes) {
        CausalContext before = events();
        changes.run();
        return events().minus(before);
    }

    private CausalContext events() {
        return client.spaces.use(
                space, loaded -> CausalContext.of(loaded.replica().version()));
    }

    @Override
    public CompletableFuture<Void> synced() {
        Track track = client.track(space);
        CompletableFuture<Void> sent = confirm(() -> {}, false);
        CompletableFuture<Void> future = unlessRefused(
                sent, () -> sent.isCompletedExceptionally() ? null : track.heldBack.reason(client.shelf.of(space)));
        var unused = future.whenComplete(
                (done, failure) -> sent.cancel(false)); // the client forgets a wait that was given up
        return future;
    }

    private CompletableFuture<Void> confirm(Runnable changes, boolean mayJoinUpload) {
        Track track = client.track(space);
        long before = track.edits.get();
        int drops = track.drops.get();
        int generation = track.cursor.generation();
        boolean hadUnsent = track.hasUnsent();
        CompletableFuture<Void> future = new CompletableFuture<>();
        CompletableFuture<Void> onDevice = client.spaces.confirm(space, changes);
        long edits = track.edits.get();
        var unused = onDevice.whenComplete((stored, failure) -> {
            if (failure == null) {
                client.await(
                        track,
                        drops,
                        hadUnsent || edits > before,
                        mayJoinUpload && edits > before ? edits : Track.NO_EDIT,
                        future);
            } else {
                Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                track.fail(
                        future,
                        isRevocation(cause, generation)
                                ? Reasons.NO_ACCESS
                                : Reasons.ofDevice(cause, String.valueOf(cause.getMessage())));
            }
        });
        return future;
    }

    /* A revocation that another program has found looks like a deletion here. */
    private boolean isRevocation(Throwable failure, int generation) {
        try {
            return failure instanceof LostChangesException loss
                    && (loss.reason() == LostChangesException.Reason.REVOKED
                            || (loss.reason() == LostChangesException.Reason.DELETED
                                    && client.shelf.revokedAt(space, generation).isPresent()));
        } catch (RuntimeException unreadable) { // the future has to fail all the same
            return false;
        }
    }

    @Override
    public ReplicaObjects reset() {
        Track track = client.track(space);
        return client.call("reset", () -> client.rounds.reset(track));
    }

    @Override
    public List<SetAsideWork> setAside() {
        return client.shelf.list().stream()
                .filter(work -> work.space().equals(space))
                .toList();
    }

    @Override
    public ReplicaObjects deleteFromDevice() {
        Track track = client.track(space);
        return client.call("deleteFromDevice", () -> {
            client.presences.end(space);
            return client.rounds.leave(track);
        });
    }

    @Override
    public Presence showPresence(Map<String, String> state) {
        client.use(space);
        return client.presences.join(space, state);
    }

    @Override
    @SuppressWarnings("deprecation") // released programs call it
    public ReplicaObjects leave() {
        return deleteFromDevice();
    }

    @Override
    @SuppressWarnings("deprecation") // released programs call it
    public Presence join(Map<String, String> state) {
        return showPresence(state);
    }
}
