// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.crdt4j.spaces.sync.ClientsTest.add;
import static org.crdt4j.spaces.sync.ClientsTest.items;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The store of a device fails at each write in turn, while a space with unsent work leaves the device and returns. */
@Tag("slow")
final class FailingDeviceTest {

    enum Failure {
        CRASH_BEFORE,
        CRASH_AFTER,
        REFUSED_WRITE,
        LOST_ANSWER
    }

    @ParameterizedTest
    @EnumSource
    void revokedWorkIsKeptOnceAndSentOnce(Failure failure) {
        eachWriteFails(failure, true);
    }

    @ParameterizedTest
    @EnumSource
    void workOfADeletedSpaceIsKeptOnce(Failure failure) {
        eachWriteFails(failure, false);
    }

    private static void eachWriteFails(Failure failure, boolean isRevoked) {
        int write = 0;
        for (boolean hasFailed = true; hasFailed; write++) {
            try (Devices devices = new Devices()) {
                hasFailed = new Story(devices, failure, write).run(isRevoked);
            } catch (AssertionError wrong) {
                throw new AssertionError(failure + " at write " + write, wrong);
            }
        }
        assertTrue(write > 1, "no write has failed");
    }

    private static final class Story {
        private final Devices devices;
        private final Server server;
        private final Failure failure;
        private final int failingWrite;
        private final Store file = new MemoryStore();
        private final AtomicInteger writesLeft = new AtomicInteger(-1);
        private final Cable cable;
        private volatile boolean hasFailed;
        private boolean isCrashed;

        Story(Devices devices, Failure failure, int failingWrite) {
            this.devices = devices;
            this.failure = failure;
            this.failingWrite = failingWrite;
            server = devices.server(new MemoryStore());
            cable = new Cable(server.endpoint());
        }

        /** Returns whether the story has reached the write that fails. */
        boolean run(boolean isRevoked) {
            stored(server.space("job"), () -> add(server.space("job"), "of others"));
            Spaces spaces = Spaces.builder("device")
                    .store(failing(Store.class, file))
                    .server(cable, () -> "bob")
                    .patience(Duration.ofMillis(1)) // closing does not wait for a store that has crashed
                    .onLost(loss -> {})
                    .open();
            try {
                workOffline(spaces.space("job"));
                leaveAndReturn(spaces, isRevoked);
            } finally {
                crash();
                try {
                    spaces.close();
                } catch (StoreException expected) {
                    // The program has ended.
                }
            }
            checkAfterARestart(isRevoked);
            return hasFailed;
        }

        private void workOffline(Space job) {
            done(job.sync().confirm(() -> job.counter("hours").increment(10)));
            cable.cut();
            until(() -> job.sync().status().state() == State.OFFLINE);
            stored(job, () -> {
                add(job, "ladder");
                job.counter("hours").increment(3);
            });
        }

        private void leaveAndReturn(Spaces spaces, boolean isRevoked) {
            if (isRevoked) {
                devices.access.put("bob job", Access.NONE);
            } else {
                server.space("job").delete();
            }
            SpaceSync sync = spaces.space("job").sync();
            writesLeft.set(failingWrite);
            cable.mend();
            spaces.reconnect();
            State end = isRevoked ? State.DENIED : State.STORED;
            await(() -> sync.status().state() == end && sync.report().setAside() == 1);
            if (isRevoked && !isCrashed()) {
                devices.access.clear();
                server.endpoint().accessChanged("job");
                await(() -> sync.status().state() == State.STORED);
                assertTrue(isCrashed() || items(server.space("job")).contains("ladder"));
            }
        }

        private void await(BooleanSupplier condition) {
            until(() -> {
                cable.fire(delay -> delay.toSeconds() < 5); // the pauses after failures, and the saving of cursors
                return isCrashed() || condition.getAsBoolean();
            });
        }

        /* The access ends again, so that work which had begun to return is set aside a second time. */
        private void checkAfterARestart(boolean isRevoked) {
            devices.access.put("bob job", isRevoked ? Access.NONE : Access.WRITE);
            Device again = devices.device(() -> "bob", new Cable(server.endpoint()), file);
            again.await("job", isRevoked ? State.DENIED : State.STORED);
            List<Object> kept = new ArrayList<>();
            for (SetAsideWork work : again.spaces().sync().setAside()) {
                ReplicaObjects copy = work.read();
                kept.add(List.of(
                        copy.set("items").elements(), copy.counter("hours").value()));
            }
            if (!kept.isEmpty() || !items(server.space("job")).contains("ladder")) {
                assertEquals(List.of(List.of(Set.of("ladder"), 3L)), kept);
            }
            assertEquals(List.of(), file.list("", "", 1));
            if (isRevoked) {
                devices.access.clear();
                again.synced("job");
                until(() -> again.status("job").state() == State.STORED);
                assertEquals(Set.of("of others", "ladder"), items(server.space("job")));
                assertEquals(13, server.space("job").counter("hours").value());
                assertEquals(List.of(), again.spaces().sync().setAside());
            }
        }

        private synchronized boolean isCrashed() {
            return isCrashed;
        }

        private void crash() {
            synchronized (this) {
                isCrashed = true;
            }
            cable.cut();
        }

        private <T> T failing(Class<T> type, T real) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                        Object result = call(real, method, arguments);
                        return result instanceof Store.Lease lease ? failing(Store.Lease.class, lease) : result;
                    }));
        }

        /* The monitor keeps a write from landing after the crash. */
        private synchronized Object call(Object target, Method method, Object[] arguments) throws Throwable {
            String name = method.getName();
            boolean isWrite = Set.of("append", "delete", "snapshot").contains(name)
                    || (name.equals("mark") && method.getReturnType() == boolean.class);
            if (isCrashed && !Set.of("identity", "close", "release").contains(name)) {
                throw new StoreException("the program has ended", null);
            }
            boolean fails = isWrite && writesLeft.getAndDecrement() == 0;
            Object result = null;
            try {
                if (!fails || failure == Failure.CRASH_AFTER || failure == Failure.LOST_ANSWER) {
                    result = method.invoke(target, arguments);
                }
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
            if (fails) {
                hasFailed = true;
                isCrashed = failure == Failure.CRASH_BEFORE || failure == Failure.CRASH_AFTER;
                throw new StoreException("the write has failed", null);
            }
            return result;
        }
    }
}
