// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.defaults;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Each connection carries 0.25 MB/s, so a large space takes longer than the lease, the patience and the timeouts of the manual's pool. */
@Tag("long")
@EnabledIf(value = "org.crdt4j.jdbc.testing.PostgresCluster#isInstalled", disabledReason = PostgresCluster.MISSING)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
final class SlowDatabaseTest {

    private static final int BYTES_PER_SECOND = 250_000;
    private static final int PHOTO_BYTES = 100_000;
    private static final Duration LIMIT = Duration.ofMinutes(6);

    private final String directUrl = PostgresCluster.shared().newSchema();
    private final Address link;
    private final HikariDataSource pool;

    SlowDatabaseTest() throws IOException {
        String target = URI.create(directUrl.substring("jdbc:".length())).getAuthority();
        link = new Address(target, BYTES_PER_SECOND);
        pool = Application.poolOfTheManual(directUrl.replace(target, link.toString()));
    }

    @AfterEach
    void close() throws IOException {
        pool.close();
        link.close();
    }

    private static Spaces open(String name, DataSource source) {
        return Spaces.builder(name).store(JdbcStore.of(source).createSchema()).open();
    }

    private static byte[] photo(int number) {
        byte[] photo = new byte[PHOTO_BYTES];
        new Random(number).nextBytes(photo);
        return photo;
    }

    private static CompletableFuture<?> addPhotos(Space album, int from, int to) {
        return album.confirm(() -> album.update(tx -> {
            for (int number = from; number < to; number++) {
                tx.<Integer, byte[]>map("photos").put(number, photo(number));
            }
        }));
    }

    private static void assertPhotos(int count, Space album) {
        assertEquals(count, album.map("photos").size());
        for (int number = 0; number < count; number++) {
            assertArrayEquals(
                    photo(number),
                    album.<Integer, byte[]>map("photos").snapshot().get(number));
        }
    }

    private static void awaitConfirmation(CompletableFuture<?> write) throws InterruptedException {
        Watch.until("the write is confirmed", LIMIT, write::isDone);
        write.join();
    }

    private void assertStored(int photos) {
        try (Spaces near = open("check", Application.withoutPool(directUrl))) {
            assertPhotos(photos, near.space("album"));
        }
    }

    @Test
    void largeSpace_isLoaded_andCanBeChanged() throws InterruptedException {
        try (Spaces near = open("office", Application.withoutPool(directUrl))) {
            awaitConfirmation(addPhotos(near.space("album"), 0, 90));
        }
        try (Spaces far = open("branch", pool)) {
            assertPhotos(90, far.space("album"));
            awaitConfirmation(addPhotos(far.space("album"), 90, 91));
            assertEquals(0, far.stats().losses());
        }
        assertStored(91);
    }

    /** The first attempt times out, because the store assumes 1 MB/s. */
    @Test
    void largeCommit_isConfirmed() throws InterruptedException {
        try (Spaces far = open("branch", pool)) {
            awaitConfirmation(addPhotos(far.space("album"), 0, 120));
            assertEquals(0, far.stats().losses());
            assertStored(120);
        }
    }

    @Test
    void largeSnapshot_isStored_whileSmallerRequestsSucceed() throws Exception {
        JdbcStore store = JdbcStore.of(pool).createSchema();
        var lease = store.lease(LIMIT);
        var change = List.of(new Change("", photo(0)));
        var head = lease.append(List.of(new Append("album", 0, change))).get("album");
        byte[] state = new byte[120 * PHOTO_BYTES];
        try (store) {
            Watch.until("the snapshot is stored", LIMIT, () -> {
                try {
                    lease.append(List.of(new Append("cart", 0, change)));
                    return store.snapshot("album", head, state);
                } catch (StoreException timeout) {
                    System.out.println("The snapshot is tried again: " + timeout.getMessage());
                    return false;
                } catch (FencedException fenced) {
                    throw new AssertionError(fenced);
                }
            });
        }
    }
}
