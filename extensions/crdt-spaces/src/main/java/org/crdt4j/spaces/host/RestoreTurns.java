// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.host;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.lease.Holder;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Lets the restores of earlier versions of a space take turns. A restore writes the difference to the present state, so two that do not see
 * each other would write it twice. Other changes do not wait.
 *
 * <p>A mark of the space names the lease whose turn it is. The turn ends when its change is stored or dropped, or when that lease can commit
 * nothing more. Thread-safe.
 */
public record RestoreTurns(Settings settings, Store store, Leases leases, LoadedSpaces spaces, Workers timer) {

    private static final String MARK = "restoring";
    private static final long LONGEST_PAUSE_MILLIS = 250;

    /** Uses the live replica of a space once it has all earlier restores, and waits until the change is stored. */
    public void run(String space, Consumer<Replica> restore) {
        Holder own = leases.current().holder;
        byte[] turn = ByteBuffer.allocate(3 * Long.BYTES)
                .put(own.toBytes())
                .putLong(ThreadLocalRandom.current().nextLong())
                .array();
        CompletableFuture<Void> stored = CompletableFuture.completedFuture(null);
        try {
            begin(space, own, turn);
            spaces.reader.refresh(space);
            stored = spaces.confirm(
                    space,
                    () -> spaces.use(space, loaded -> {
                        restore.accept(loaded.replica());
                        return true;
                    }));
            spaces.await(stored);
        } finally {
            var unused = stored.whenComplete((done, failure) -> end(space, turn));
        }
    }

    private void begin(String space, Holder own, byte[] turn) {
        long start = System.nanoTime();
        for (long pause = 2; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            byte[] present = spaces.openStore().mark(space, MARK);
            if ((present == null || hasEnded(Holder.of(present), own)) && replace(space, present, turn)) {
                return;
            } else if (System.nanoTime() - start > settings.patience().toNanos()) {
                throw new StoreException(
                        "another restore of space '" + space + "' has not ended within " + settings.patience()
                                + ", so this one has changed nothing: try again",
                        null);
            }
            try {
                Thread.sleep(pause);
            } catch (InterruptedException interruption) {
                Thread.currentThread().interrupt();
                throw new StoreException("interrupted while another restore of '" + space + "' ran", interruption);
            }
        }
    }

    private boolean hasEnded(Holder holder, Holder own) {
        return !holder.equals(own) && holder.endIfExpired(store, settings.lease());
    }

    /* The timer ends with the spaces, and the turn then ends with their lease. */
    private void end(String space, byte[] turn) {
        try {
            if (Arrays.equals(store.mark(space, MARK), turn)) {
                boolean unused = replace(space, turn, null);
            }
        } catch (StoreException unreachable) {
            timer.after("ending the turn of a restore", Duration.ofSeconds(1), () -> end(space, turn));
        }
    }

    private boolean replace(String space, byte @Nullable [] expected, byte @Nullable [] value) {
        Store.Head head = store.heads(List.of(space)).getOrDefault(space, Store.Head.NONE);
        return store.mark(space, head.generation(), MARK, expected, Collections.singletonMap(MARK, value));
    }
}
