// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;

/**
 * A process that writes until its input ends, and prints each write when it is confirmed. A byte of input makes it close its spaces beside the
 * writing thread. Arguments: URL or file, name, seed.
 */
final class Worker {
    static final int SPACES = 8;
    static final Duration LEASE = Duration.ofSeconds(1);

    private static final CompletableFuture<Spaces> OPENED = new CompletableFuture<>();

    /* the space of each element that was accepted and is not confirmed yet */
    private static final Map<String, String> UNCONFIRMED = new ConcurrentHashMap<>();
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private Worker() {}

    static Store store(String where) {
        if (!where.startsWith("jdbc:")) {
            return JdbcStore.file(Path.of(where));
        }
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(where);
        pool.setMaximumPoolSize(4);
        pool.setConnectionTimeout(1_000);
        return JdbcStore.of(pool).createSchema();
    }

    public static void main(String[] arguments) {
        new Thread(Worker::endWithInput).start();
        String name = arguments[1];
        SplittableRandom random = new SplittableRandom(Long.parseLong(arguments[2]));
        Spaces spaces = open(arguments[0], name);
        OPENED.complete(spaces);
        for (int number = 0; ; number++) {
            Space space = spaces.space("s" + random.nextInt(SPACES));
            String element = name + "/" + number;
            String ballast = "x".repeat(random.nextInt(2_000)); // so that snapshots become due
            try {
                CompletableFuture<Void> printed = space.confirm(() -> space.update(changes -> {
                            changes.<String>set("elements").add(element);
                            changes.counter("count").increment();
                            changes.<String>register("ballast").assign(ballast);
                        }))
                        .thenRun(() -> print(space.name(), element));
                UNCONFIRMED.put(element, space.name());
                var _ = printed.thenRun(() -> UNCONFIRMED.remove(element));
                if (number % 4 == 0) {
                    printed.exceptionally(lost -> null).join();
                    LockSupport.parkNanos(2_000_000);
                }
            } catch (RuntimeException outage) {
                System.err.println(outage);
                LockSupport.parkNanos(50_000_000);
            }
        }
    }

    private static void print(String space, String element) {
        System.out.println(space + " " + element + " .");
    }

    private static void endWithInput() {
        try {
            if (System.in.read() >= 0) {
                close();
            }
        } catch (IOException | RuntimeException failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    /* Closing vouches for each write that was accepted, unless onLost has got it. */
    private static void close() {
        try {
            OPENED.join().close();
        } catch (LostChangesException fenced) { // the lease is short, so another process may have taken the identity
            System.err.println(fenced);
        }
        UNCONFIRMED.forEach((element, space) -> {
            if (!REPORTED.contains(element)) {
                print(space, element);
            }
        });
    }

    private static Spaces open(String where, String name) {
        while (true) {
            try {
                return Spaces.builder(name)
                        .store(store(where))
                        .lease(LEASE)
                        .unloadAfter(Duration.ofMillis(20))
                        .onLost(lost -> REPORTED.addAll(
                                lost.copy().<String>set("elements").elements()))
                        .open();
            } catch (StoreException outage) {
                LockSupport.parkNanos(100_000_000);
            }
        }
    }
}
