// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.Tag;

/** The life cycle of spaces, in a store that passes no signals between processes, like SQLite. */
@Tag("slow")
final class SpaceLifeCycleTest extends LifeCycleContract {

    private final Store store = new MemoryStore();

    @Override
    Pod open(Settings settings) {
        return new Server(settings);
    }

    private final class Server implements Pod {

        private final Spaces spaces;
        private volatile Runnable beforeRead = () -> {};
        private volatile boolean isKilled;

        Server(Settings settings) {
            SpacesBuilder builder = Spaces.builder(settings.name())
                    .store(connect(Store.class, store))
                    .unloadAfter(settings.idle())
                    .pollEvery(Duration.ofMillis(50))
                    .replicas(settings.replicas());
            spaces = (settings.memory() > 0 ? builder.memory(settings.memory()) : builder).open();
        }

        private <T> T connect(Class<T> type, T target) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(),
                    new Class<?>[] {type},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "close", "signal" -> null;
                        case "missesSignals" -> true;
                        case "marksBetween" -> List.of(); // so that only a load lets data expire
                        default -> call(target, method, arguments);
                    }));
        }

        private Object call(Object target, Method method, Object[] arguments) throws Throwable {
            if (method.getName().equals("read")) {
                beforeRead.run();
            } else if (isKilled && method.getName().equals("append")) {
                throw new StoreException("the process was killed", null);
            }
            try {
                Object result = method.invoke(target, arguments);
                return result instanceof Store.Lease lease ? connect(Store.Lease.class, lease) : result;
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        }

        @Override
        public Space part(int number) {
            return spaces.space("part" + number);
        }

        @Override
        public void confirm(Consumer<ReplicaObjects> changes) {
            part(0).confirm(() -> changes.accept(part(0))).join();
        }

        @Override
        public int loadedParts() {
            return spaces.stats().loaded();
        }

        @Override
        public int objectsInMemory() {
            return part(0).stats().objects();
        }

        @Override
        public long snapshots() {
            return spaces.stats().snapshots();
        }

        @Override
        public void snapshot() {
            long before = snapshots();
            Await.until(() -> {
                confirm(objects -> objects.register("filler/0").assign("x".repeat(20_000)));
                return snapshots() > before + 1; // the first one may have begun earlier
            });
        }

        @Override
        public void failLoadsAfter(Runnable gate) {
            beforeRead = () -> {
                gate.run();
                throw new StoreException("the database does not answer", null);
            };
        }

        @Override
        public void kill() {
            isKilled = true;
            FutureTask<Boolean> closing = new FutureTask<>(spaces::close, true); // it fails if changes are unconfirmed
            Thread thread = new Thread(closing);
            thread.start();
            Await.until(() -> {
                thread.interrupt(); // ends the wait for the last changes
                return closing.isDone();
            });
            try {
                closing.get();
            } catch (ExecutionException | InterruptedException failure) {
                assertInstanceOf(StoreException.class, failure.getCause());
            }
        }

        @Override
        public void close() {
            spaces.close();
        }
    }
}
