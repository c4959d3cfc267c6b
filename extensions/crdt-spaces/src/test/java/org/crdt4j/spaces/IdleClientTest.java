// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.threads.ScheduledTasks;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client on an exclusive store leaves the store alone while nothing changes. The test runs the timers. */
@Tag("slow")
final class IdleClientTest {

    private static final Duration NEVER = Duration.ofDays(1);

    private final Devices devices = new Devices();
    private final Devices.Server server = devices.server(new MemoryStore());
    private final Cable cable = new Cable(server.endpoint());
    private final Store file = new MemoryStore();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final AtomicInteger tasks = new AtomicInteger();
    private volatile String failing = "";
    private Spaces spaces;

    @AfterEach
    void close() {
        failing = "";
        spaces.close();
        devices.close();
    }

    @Test
    void idleMinute_makesNoCalls() {
        Space list = open(true, Duration.ofMillis(1));
        passMinute();
        assertEquals(List.of(), calls);
        assertTrue(spaces.stats().isStoring());

        done(server.space("list")
                .confirm(() -> server.space("list").counter("n").increment()));
        until(() -> list.counter("n").value() == 2);
        done(list.sync().confirm(() -> list.counter("n").increment()));
        assertEquals(3, server.space("list").counter("n").value());
        assertEquals(0, spaces.stats().fences());
    }

    @Test
    void idleMinuteOffline_makesNoCalls() {
        open(true, Duration.ofMillis(1));
        cable.cut();
        passMinute();
        assertEquals(List.of(), calls);
    }

    @Test
    void sharedStore_isPolled() {
        open(false, NEVER);
        passMinute();
        assertTrue(calls.stream().filter("heads"::equals).count() >= 60, calls::toString);
    }

    @Test
    void failedRead_isRepeated() {
        Space list = open(true, NEVER);
        failing = "read";
        spaces.engine.spaces.reader.hint("list", 1, 1);
        settle();
        failing = "";
        calls.clear();
        passMinute();
        assertEquals(1, calls.stream().filter("read"::equals).count(), calls::toString);
        assertEquals(1, list.counter("n").value());
    }

    @Test
    void failedCommit_endsAlsoIfItsChangesAreDropped() {
        Space list = open(true, NEVER);
        failing = "append";
        list.counter("n").increment();
        until(() -> !spaces.stats().isStoring());
        list.sync().deleteFromDevice();
        assertFalse(spaces.stats().isStoring());
        failing = "";
        until(() -> spaces.stats().isStoring());
    }

    /* Returns a space that is loaded and synchronised, when the client has nothing more to do. */
    private Space open(boolean isExclusive, Duration lease) {
        done(server.space("list")
                .confirm(() -> server.space("list").counter("n").increment()));
        spaces = Spaces.builder("phone")
                .store(watched(Store.class, file, isExclusive))
                .server(cable, () -> "ann")
                .lease(lease)
                .pollEvery(NEVER)
                .onLost(lost -> {})
                .open((role, pool) -> counted(pool), Engine::start);
        Space list = spaces.space("list");
        var unused = list.onChange("", change -> {});
        done(list.sync().synced());
        settle();
        cable.fire(delay -> delay.equals(Duration.ofSeconds(1))); // saves the cursor
        settle();
        calls.clear();
        return list;
    }

    private void passMinute() {
        for (int second = 1; second <= 60; second++) {
            ScheduledTasks.runThoseDueAfter(Duration.ofHours(1), spaces.engine.threads.timer); // the polls
            server.tick(Duration.ofSeconds(1));
            boolean isBeat = second % 15 == 0;
            cable.fire(delay -> isBeat || delay.toSeconds() < 15);
            settle();
        }
    }

    private void settle() {
        until(() -> spaces.stats().unconfirmed() == 0 && tasks.get() == 0);
    }

    private Executor counted(Executor pool) {
        return task -> {
            tasks.incrementAndGet();
            pool.execute(() -> {
                try {
                    task.run();
                } finally {
                    tasks.decrementAndGet();
                }
            });
        };
    }

    private <T> T watched(Class<T> type, Object real, boolean isExclusive) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> {
                    String name = method.getName();
                    if (name.equals("isExclusive")) {
                        return isExclusive;
                    } else if (!name.equals("identity")) {
                        calls.add(name);
                    }
                    if (name.equals(failing)) {
                        throw new StoreException("the disk fails", null);
                    }
                    try {
                        Object result = method.invoke(real, values);
                        return result instanceof Store.Lease ? watched(Store.Lease.class, result, isExclusive) : result;
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                }));
    }
}
