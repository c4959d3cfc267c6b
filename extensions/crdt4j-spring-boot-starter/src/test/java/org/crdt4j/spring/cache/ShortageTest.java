// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.ThreadStarts;
import org.crdt4j.threads.Workers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** No eviction is lost in a passing lack of heap or threads, and none of that is reported. */
final class ShortageTest {

    private final Replica replica =
            Replica.builder("here").storage(new InMemoryStorage()).open();
    private final AtomicBoolean hasData = new AtomicBoolean();
    private final AtomicInteger failingPolls = new AtomicInteger();

    @AfterEach
    void close() {
        replica.close();
    }

    private ReplicatedCacheManager manager() {
        return new ReplicatedCacheManager(
                List.of(replica), name -> 10, name -> Duration.ofHours(1), List.of(), carrier -> this::hasData);
    }

    private boolean hasData() {
        if (failingPolls.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new OutOfMemoryError("Java heap space");
        }
        return hasData.get();
    }

    @Test
    void waitForTheData_survivesALackOfHeap() {
        try (ReplicatedCacheManager caches = manager()) {
            caches.getCache("prices").evict("milk");
            failingPolls.set(1);
            Await.until("a poll has failed", () -> failingPolls.get() == 0);
            hasData.set(true);
            Await.until("the eviction is written", () -> replica.names().contains("crdt4j/cache/prices"));
            assertEquals(Optional.empty(), caches.threadFailure());
        }
    }

    @Test
    @SuppressWarnings("try") // the refusal only has to be closed
    void threadThatCannotBeStarted_isTriedAgain() {
        AtomicInteger starts = new AtomicInteger();
        AtomicBoolean isChecked = new AtomicBoolean();
        try (ReplicatedCacheManager caches = manager();
                var _ = ThreadStarts.refuse(name -> name.equals("crdt4j-cache") && starts.incrementAndGet() <= 2)) {
            caches.atFirstEviction(() -> isChecked.set(true));
            caches.getCache("prices").evict("milk");
            hasData.set(true);
            Await.until("the eviction is written", () -> replica.names().contains("crdt4j/cache/prices"));
            Await.until("the check has run", isChecked::get);
            assertTrue(starts.get() > 2);
            assertEquals(Optional.empty(), caches.threadFailure());
        }
    }

    @Test
    void heldEvictions_stayUntilTheyAreWritten() {
        List<String> written = new CopyOnWriteArrayList<>();
        AtomicInteger attempts = new AtomicInteger();
        ThreadFailure failure = new ThreadFailure("the cache", "Restart");
        Workers threads = Workers.unlimited("test", failure);
        try {
            HeldWrites held = new HeldWrites(replica, hasData::get, threads, (cache, groups) -> {
                if (attempts.incrementAndGet() == 2) {
                    throw new OutOfMemoryError("Java heap space");
                }
                written.add(cache + groups);
            });
            List.of("a", "b", "c").forEach(cache -> assertTrue(held.hold(cache, Set.of(7))));
            hasData.set(true);
            Await.until("all are written", () -> written.size() == 3);
            assertEquals(Set.of("a[7]", "b[7]", "c[7]"), Set.copyOf(written));
            assertEquals(Optional.empty(), failure.get());
        } finally {
            threads.close();
        }
    }

    @Test
    void evictionThatCannotBeReceived_dropsAllEntries() {
        AtomicBoolean lacksHeap = new AtomicBoolean();
        OtherInstances here = new OtherInstances(List.of(replica), carrier -> () -> true, () -> {
            if (lacksHeap.get()) {
                throw new OutOfMemoryError("Java heap space");
            }
            return new Invalidations();
        });
        try (Replica peer = Replica.builder("peer").open();
                ReplicatedCacheManager there =
                        new ReplicatedCacheManager(peer, name -> 10, name -> Duration.ofHours(1))) {
            Invalidations prices = here.invalidationsOf("prices");
            long loaded = Ticks.next();
            assertTrue(prices.isGroupValid(7, loaded));
            lacksHeap.set(true);
            there.getCache("rates").evict("tax");
            replica.receiveAll(peer.deltasSince(replica.version()));
            assertFalse(prices.isGroupValid(7, loaded));
            assertEquals(Optional.empty(), here.threadFailure());
        } finally {
            here.close();
        }
    }
}
