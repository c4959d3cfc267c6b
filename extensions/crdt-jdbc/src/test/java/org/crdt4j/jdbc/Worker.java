// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;

/** A process that writes until its input ends, and prints each write when it is confirmed. Arguments: URL or file, name, seed. */
final class Worker {
    static final int SPACES = 8;
    static final Duration LEASE = Duration.ofSeconds(1);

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
                        .thenRun(() -> System.out.println(space.name() + " " + element + " ."));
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

    private static void endWithInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException failure) {
            System.err.println(failure);
        }
        Runtime.getRuntime().halt(0);
    }

    private static Spaces open(String where, String name) {
        while (true) {
            try {
                return Spaces.builder(name)
                        .store(store(where))
                        .lease(LEASE)
                        .unloadAfter(Duration.ofMillis(20))
                        .open();
            } catch (StoreException outage) {
                LockSupport.parkNanos(100_000_000);
            }
        }
    }
}
