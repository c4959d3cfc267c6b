// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.threads.Retry;

/**
 * Finds what other programs have written to the store of the device, since they may end before they have sent it. A loaded space reports what
 * it reads, and the feed of the store names the other spaces. The connection's queue owns the state and calls {@link #check}. The other
 * methods are thread-safe.
 *
 * <p>A file refuses a second program. But it may have what two programs of an earlier release have left, and other stores refuse none.
 */
final class OtherPrograms {

    private static final int PAGE = 500;

    private final Client client;
    private final AtomicBoolean isCheckPosted = new AtomicBoolean();
    private final Retry postCheck;
    private final boolean isExclusive;
    private boolean isShared;
    private long position;

    OtherPrograms(Client client, Store store) {
        this.client = client;
        postCheck = new Retry(() -> client.post(this::checkAsPosted));
        isExclusive = store.isExclusive();
    }

    /** Takes the news that a read of the store has taken a loaded space from one version to another. */
    void read(String space, VersionVector before, VersionVector after) {
        Track track = client.tracks.byName.get(space);
        if (track != null
                && client.tracks.hasOwnEvents(
                        track, before.join(track.cursor.signed().version()), after)) {
            client.edited(space);
        }
    }

    /** Takes the news that a space was loaded up to a head. */
    void loaded(String space, Store.Head head) {
        Track track = client.tracks.byName.get(space);
        int known = track == null ? head.generation() : track.cursor.generation();
        if (track != null && (known == Cursor.ANY ? head.position() > 0 : known != head.generation())) {
            track.post(() -> attempt(() -> client.tracks.catchUp(track, head.generation())));
        }
    }

    /** Looks soon at the spaces that are not loaded. */
    void checkSoon() {
        if (isCheckPosted.compareAndSet(false, true)) {
            postCheck.run();
        }
    }

    private void checkAsPosted() {
        isCheckPosted.set(false);
        attempt(() -> {
            var unused = check();
        });
    }

    /** Lets the next check read the whole feed, since a look at a space may have been lost. */
    void startOver() {
        position = 0;
    }

    /* A failure must not end the connection. The next poll tries again. */
    private static void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            Client.LOGGER.log(Level.DEBUG, "the changes of other programs cannot be read now", failure);
        }
    }

    /** Looks at the spaces that have changed since the last call. The future completes when their queues have done that. */
    CompletableFuture<Void> check() {
        Store store = client.spaces.deviceStore();
        /* Reading the feed writes to the store. A store that two programs never had open at once has only one replica ID. */
        isShared = isShared || (!isExclusive && store.identities().size() > 1);
        if (!isShared) {
            return CompletableFuture.completedFuture(null);
        }
        List<CompletableFuture<Void>> looks = new ArrayList<>();
        boolean hasDeletion = false;
        for (List<Store.Changed> page = store.feed(position, PAGE);
                !page.isEmpty();
                page = store.feed(position, PAGE)) {
            for (Store.Changed changed : page) {
                hasDeletion |= changed.head().generation() > 0 && isOfAnotherGeneration(changed);
                if (changed.head().position() > 0 || client.tracks.byName.containsKey(changed.space())) {
                    looks.add(lookAt(client.trackAsItIs(changed.space()), changed.head(), position));
                }
                position = changed.position();
            }
        }
        if (hasDeletion) {
            client.setAsideStore.load();
        }
        return CompletableFuture.allOf(looks.toArray(CompletableFuture<?>[]::new));
    }

    /* After a failure, the next check reads the feed again from the position before this change. */
    private CompletableFuture<Void> lookAt(Track track, Store.Head head, long before) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Runnable look = () -> {
            try {
                if (head.position() > 0 && !client.spaces.isLoaded(track.space)) {
                    client.tracks.compare(track, head);
                } else {
                    client.spaces.refresh(track.space, head.tag());
                }
            } catch (RuntimeException failure) {
                client.post(() -> position = Math.min(position, before));
                done.completeExceptionally(failure);
                throw failure;
            } finally {
                done.complete(null);
            }
        };
        track.queue.post(() -> attempt(look), () -> done.complete(null));
        return done;
    }

    private boolean isOfAnotherGeneration(Store.Changed changed) {
        Track track = client.tracks.byName.get(changed.space());
        return track == null || track.cursor.generation() != changed.head().generation();
    }
}
