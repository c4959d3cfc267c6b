// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.LONG;
import static org.crdt4j.jdbc.Fixtures.await;
import static org.crdt4j.jdbc.Fixtures.bytes;
import static org.crdt4j.jdbc.Fixtures.changes;
import static org.crdt4j.jdbc.Fixtures.source;
import static org.crdt4j.jdbc.Fixtures.value;
import static org.crdt4j.jdbc.Fixtures.write;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Changed;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Lease;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** After a restore, others may know events that the store has lost. So no identity may be used again, and the feed starts over. */
@Tag("slow")
final class PostgresRestoreTest {
    private final Fixtures fixtures = new Fixtures();
    private final PostgresCluster cluster = Fixtures.clusterToCopy();
    private final String url = cluster.newSchema();

    /** Can be pointed at another server, as a name in DNS would be. */
    private final PGSimpleDataSource address = source(url);

    private final Store store = fixtures.closing(JdbcStore.of(address).createSchema());
    private final Lease survivor = store.lease(LONG);
    private long feedPosition;

    @BeforeAll
    static void needsPostgres() {
        Fixtures.assumePostgres();
    }

    @BeforeEach
    void fill() throws FencedException {
        write(survivor, "s", "kept");
        store.lease(LONG).release();
    }

    @AfterEach
    void close() {
        fixtures.close();
    }

    @Test
    void promotedStandby_fencesEvenThoseWhoLostNothing() throws FencedException {
        PostgresCluster standby = fixtures.closing(cluster.standby());
        standby.promote();
        Lease other = store.lease(LONG);
        Set<Long> before = writeWhatGetsLost(other);
        address.setUrl(url.replace(cluster.address(), standby.address()));
        assertTrue(assertThrows(FencedException.class, () -> write(survivor, "s", "late"))
                .restored());
        assertStartsAnew(before);
    }

    @Test
    void restoredDump_isNoticedWithoutSurvivors() throws FencedException {
        String schema = address.getCurrentSchema();
        cluster.client("pg_dump", List.of("-Fc", "-n", schema, "-f", schema + ".dump", "postgres"));
        Set<Long> before = writeWhatGetsLost(survivor);
        cluster.client("pg_restore", List.of("--clean", "-d", "postgres", schema + ".dump"));
        assertStartsAnew(before);
    }

    @Test
    void restoredImage_isNoticedByASurvivor_andLaterOnesSpareTheNewPool() throws FencedException {
        PostgresCluster image = fixtures.closing(cluster.copy());
        store.lease(LONG);
        Lease unknownToTheImage = store.lease(LONG);
        Set<Long> before = writeWhatGetsLost(survivor);
        Head lost = store.read("s", 0).head();
        address.setUrl(url.replace(cluster.address(), image.address()));
        assertTrue(assertThrows(FencedException.class, () -> unknownToTheImage.append(List.of()))
                .restored());
        Lease next = assertStartsAnew(before);
        assertTrue(assertThrows(FencedException.class, () -> write(survivor, "s", "late"))
                .restored());
        assertEquals(lost.position(), write(next, "s", "new").position());
        assertFalse(store.snapshot("s", lost, bytes("of the old log")));
    }

    @Test
    void restoredImage_withoutSurvivors_isSafeAfterTheCommand() throws FencedException {
        PostgresCluster image = fixtures.closing(cluster.copy());
        Set<Long> before = writeWhatGetsLost(survivor);
        String restored = url.replace(cluster.address(), image.address());
        execute(restored, "delete from crdt_identity");
        address.setUrl(restored);
        assertStartsAnew(before);
    }

    @Test
    void spaces_goOnAfterAFailover_andAgreeWithANewProcess() {
        PostgresCluster standby = fixtures.closing(cluster.standby());
        String promoted = url.replace(cluster.address(), standby.address());
        Space cart = fixtures.closing(Spaces.builder("running")
                        .store(JdbcStore.of(address))
                        .lease(Duration.ofSeconds(1))
                        .open())
                .space("cart");
        cart.confirm(() -> cart.<String>set("items").add("replicated")).join();
        await(
                "the standby has it",
                () -> value(promoted, "select count(*) from crdt_change where space = 'cart'")
                        .equals("1"));
        standby.promote();
        cart.confirm(() -> cart.<String>set("items").add("not replicated")).join();
        Set<Long> before = store.identities();
        address.setPortNumbers(source(promoted).getPortNumbers());
        await("the process takes a new identity", () -> {
            Set<Long> now = store.identities();
            return !now.isEmpty() && Collections.disjoint(before, now);
        });
        await(
                "a write is confirmed",
                () -> cart.confirm(() -> cart.<String>set("items").add("later"))
                        .handle((done, lost) -> lost == null)
                        .join());

        Space fresh = fixtures.closing(
                        Spaces.builder("new").store(JdbcStore.of(address)).open())
                .space("cart");
        Set<String> items = fresh.<String>set("items").elements();
        assertTrue(items.containsAll(Set.of("replicated", "later")), items::toString);
        assertEquals(items, cart.<String>set("items").elements());
    }

    private Set<Long> writeWhatGetsLost(Lease lease) throws FencedException {
        store.feed(0, 9);
        write(lease, "s", "lost");
        feedPosition = store.feed(0, 9).get(0).position();
        return store.identities();
    }

    private Lease assertStartsAnew(Set<Long> before) {
        Lease lease = store.lease(LONG);
        assertFalse(before.contains(lease.identity()));
        assertEquals(Set.of(lease.identity()), store.identities());
        assertEquals(List.of("kept"), changes(store, "s"));
        assertEquals(
                List.of(store.read("s", 0).head()),
                store.feed(feedPosition, 9).stream().map(Changed::head).toList());
        return lease;
    }
}
