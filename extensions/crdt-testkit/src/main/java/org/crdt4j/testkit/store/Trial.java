// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.store;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Lease;
import org.crdt4j.spaces.store.Store.Log;
import org.crdt4j.spaces.store.Store.Snapshot;
import org.crdt4j.testkit.LawViolation;
import org.jspecify.annotations.Nullable;

/** One law on one store, with short forms of the calls. Data is text here. */
final class Trial {
    static final Duration LONG = Duration.ofHours(1);
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

    interface Action {
        void run() throws Exception;
    }

    final Store store;
    private final String law;
    private @Nullable Lease lease;

    Trial(String law, Store store) {
        this.law = law;
        this.store = store;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte @Nullable [] data) {
        return data == null ? "(none)" : new String(data, StandardCharsets.UTF_8);
    }

    static Append append(String space, int generation, String... changes) {
        return new Append(
                space,
                generation,
                Stream.of(changes).map(each -> new Change("", bytes(each))).toList());
    }

    synchronized Lease lease() {
        if (lease == null) {
            lease = store.lease(LONG);
        }
        return lease;
    }

    Head write(String space, String... changes) throws FencedException {
        Head head = lease().append(List.of(append(space, 0, changes))).get(space);
        if (head == null) {
            throw new LawViolation(law, "an append returns the head", "a head", null);
        }
        return head;
    }

    /** Returns a read as words: {@code [2=snapshot] 3=change}. */
    String read(String space, long after) {
        Log log = store.read(space, after);
        List<String> words = new ArrayList<>();
        Snapshot snapshot = log.snapshot();
        if (snapshot != null) {
            words.add("[" + snapshot.position() + "=" + text(snapshot.data()) + "]");
        }
        log.entries().forEach(entry -> words.add(entry.position() + "=" + text(entry.data())));
        return String.join(" ", words);
    }

    void equal(String claim, @Nullable Object expected, @Nullable Object actual) {
        if (!Objects.equals(expected, actual)) {
            throw new LawViolation(law, claim, expected, actual);
        }
    }

    void holds(String claim, boolean holds) {
        equal(claim, true, holds);
    }

    void refused(String claim, Class<? extends Exception> expected, Action action) {
        try {
            action.run();
        } catch (Exception failure) {
            equal(claim, expected, failure.getClass());
            return;
        }
        throw new LawViolation(law, claim, expected, "no exception");
    }

    <T> T await(String claim, Supplier<Optional<T>> attempt) {
        for (long start = System.nanoTime(); System.nanoTime() - start < PATIENCE_NANOS; ) {
            Optional<T> result = attempt.get();
            if (result.isPresent()) {
                return result.get();
            }
            LockSupport.parkNanos(2_000_000);
        }
        throw new LawViolation(law, claim, "within two minutes", "never");
    }

    /** Runs each action on a thread, and {@code meanwhile} on this one: again and again, and once more when they have ended. */
    void together(List<Action> actions, Action meanwhile) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(actions.size());
        try {
            List<Future<?>> running = new ArrayList<>();
            for (Action action : actions) {
                running.add(threads.submit(() -> {
                    action.run();
                    return null;
                }));
            }
            for (long start = System.nanoTime(); !running.stream().allMatch(Future::isDone); ) {
                holds("concurrent calls end", System.nanoTime() - start < PATIENCE_NANOS);
                meanwhile.run();
                LockSupport.parkNanos(100_000);
            }
            for (Future<?> each : running) {
                each.get();
            }
            meanwhile.run();
        } finally {
            threads.shutdownNow();
        }
    }
}
