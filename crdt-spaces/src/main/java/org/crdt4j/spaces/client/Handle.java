// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.sync.Presence;
import org.crdt4j.spaces.sync.SpaceSync;
import org.crdt4j.spaces.sync.SyncStatus;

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
        return client.track(space).status.get();
    }

    @Override
    public Subscription onStatus(Consumer<? super SyncStatus> listener) {
        return client.track(space).status.listen(listener);
    }

    @Override
    public CompletableFuture<Void> confirm(Runnable changes) {
        Track track = client.track(space);
        int drops = track.drops.get();
        CompletableFuture<Void> future = new CompletableFuture<>();
        var unused = client.spaces.confirm(space, changes).whenComplete((stored, failure) -> {
            if (failure == null) {
                client.await(track, drops, future);
            } else {
                Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                track.fail(future, Reasons.ofDevice(cause, String.valueOf(cause.getMessage())));
            }
        });
        return future;
    }

    @Override
    public ReplicaObjects reset() {
        Track track = client.track(space);
        return client.call("reset", () -> client.rounds.reset(track));
    }

    @Override
    public ReplicaObjects leave() {
        Track track = client.track(space);
        return client.call("leave", () -> {
            client.presences.end(space);
            return client.rounds.leave(track);
        });
    }

    @Override
    public Presence join(Map<String, String> state) {
        client.use(space);
        return client.presences.join(space, state);
    }
}
