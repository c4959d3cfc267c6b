// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.crdt4j.replica.store.SyncRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The heap runs out for a moment during a merge, or while listeners are called. */
@Timeout(120)
final class HeapShortageTest {

    /** How many readings of a clock or a rule still succeed before one throws; negative for all. */
    private int readingsLeft = -1;

    private long reading() {
        if (readingsLeft-- == 0) {
            throw new OutOfMemoryError("Java heap space");
        }
        return 1_800_000_000_000L;
    }

    /* The replica asks this rule before it changes each object, so an error there comes between two objects of a transaction. */
    private ReplicaBuilder builder(String name) {
        return Replica.builder(name)
                .rules(new SyncRules() {
                    @Override
                    public boolean waitForTheWhole() {
                        reading();
                        return super.waitForTheWhole();
                    }
                })
                .timeToLive("cart/", Duration.ofHours(1))
                .time(() -> Instant.ofEpochMilli(reading()))
                .ticker(this::reading);
    }

    private List<byte[]> pushesOfAnOrder() {
        Replica peer = builder("peer").open();
        List<byte[]> pushes = new ArrayList<>();
        peer.onPush(pushes::add);
        peer.update(tx -> {
            tx.set("cart/ann").add("tea");
            tx.expiringMap("holds").put("tea", "ann", Duration.ofMinutes(5));
            tx.map("prices").put("tea", 3);
            tx.counter("orders").increment();
        });
        return pushes;
    }

    private static List<Object> contentOf(Replica replica) {
        return List.of(
                replica.set("cart/ann").value(),
                replica.expiringMap("holds").value().keySet(),
                replica.counter("orders").value());
    }

    private Replica copyOf(Storage disk) {
        InMemoryStorage copy = new InMemoryStorage();
        disk.loadSnapshot().ifPresent(copy::replaceBy);
        disk.loadRecords().forEach(copy::append);
        return builder("pod").storage(copy).open();
    }

    @Test
    void interruptedMerge_stopsTheReplica_orLeavesNoHoleInItsStorage() {
        List<byte[]> pushes = pushesOfAnOrder();
        int stopped = 0;
        boolean wasHit = true;
        for (int point = 0; wasHit; point++) {
            InMemoryStorage disk = new InMemoryStorage();
            Replica replica = builder("pod").storage(disk).open();
            readingsLeft = point;
            try {
                pushes.forEach(replica::receive);
                wasHit = readingsLeft < 0;
            } catch (OutOfMemoryError expected) {
                wasHit = true;
            }
            readingsLeft = -1;
            if (replica.storageFailure().isPresent()) {
                stopped++;
                replica.close();
                replica = builder("pod").storage(disk).open();
            }
            assertEquals(contentOf(copyOf(disk)), contentOf(replica), "the memory is ahead, at reading " + point);
            pushes.forEach(replica::receive);
            replica.close();
            try (Replica reopened = builder("pod").storage(disk).open()) {
                assertEquals(List.of(Set.of("tea"), Set.of("tea"), 1L), contentOf(reopened), "at reading " + point);
            }
        }
        assertTrue(stopped > 0, "no error has come after a change");
    }

    @Test
    void executorWithoutHeapOrThreads_getsTheCallsAtTheNextTick() {
        AtomicBoolean isShort = new AtomicBoolean(true);
        List<Object> told = new ArrayList<>();
        Replica replica = Replica.builder("pod")
                .listenerExecutor(task -> {
                    if (isShort.get()) {
                        throw new OutOfMemoryError("unable to create native thread");
                    }
                    task.run();
                })
                .open();
        replica.set("orders").onChange(change -> told.addAll(change.change().added()));
        replica.set("orders").add("tea");
        assertEquals(List.of(), told);

        isShort.set(false);
        replica.parts().tick();
        assertEquals(List.of("tea"), told);
    }

    @Test
    void listenerAndSinkWhoseFailureCannotEvenBeLogged_getTheLaterChanges() {
        AtomicBoolean isShort = new AtomicBoolean(true);
        Runnable allocate = () -> {
            if (isShort.get()) {
                throw new OutOfMemoryError("Java heap space");
            }
        };
        List<Object> told = new ArrayList<>();
        List<byte[]> pushes = new ArrayList<>();
        Replica replica = Replica.builder("pod").open();
        replica.onPush(push -> {
            allocate.run();
            pushes.add(push);
        });
        replica.set("orders").onChange(change -> {
            allocate.run();
            told.addAll(change.change().added());
        });
        whileLoggingRuns(allocate, () -> replica.set("orders").add("tea"));

        isShort.set(false);
        replica.set("orders").add("milk");
        assertEquals(List.of("milk"), told);
        assertEquals(1, pushes.size());
        assertEquals(Optional.empty(), replica.storageFailure());
    }

    private static void whileLoggingRuns(Runnable beforeLine, Runnable action) {
        Thread own = Thread.currentThread();
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord line) {
                if (Thread.currentThread() == own) {
                    beforeLine.run();
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger logger = Logger.getLogger("org.crdt4j.replica");
        Level level = logger.getLevel();
        logger.setLevel(Level.WARNING);
        logger.addHandler(handler);
        try {
            action.run();
        } finally {
            logger.removeHandler(handler);
            logger.setLevel(level);
        }
    }
}
