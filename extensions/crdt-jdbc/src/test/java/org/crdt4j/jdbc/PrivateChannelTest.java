// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.LONG;
import static org.crdt4j.jdbc.Fixtures.await;
import static org.crdt4j.jdbc.Fixtures.bytes;
import static org.crdt4j.jdbc.Fixtures.source;
import static org.crdt4j.jdbc.Fixtures.value;
import static org.crdt4j.jdbc.Fixtures.write;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Lease;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/** A user of the database who cannot read the tables neither hears nor sends notifications of the store. */
@Tag("slow")
final class PrivateChannelTest {
    private static final String SECRET = "select encode(data, 'hex') from crdt_mark where space = ''";

    private final Fixtures fixtures = new Fixtures();
    private final String url = PostgresCluster.shared().newSchema();
    private final String schema = source(url).getCurrentSchema();
    private final String asOtherUser = url + "&options=-c%20role=other_" + schema;
    private final String publicChannel = "crdt4j_"
            + Long.toHexString(UUID.nameUUIDFromBytes(schema.getBytes(StandardCharsets.UTF_8))
                    .getLeastSignificantBits());
    private final Store sender = fixtures.pooled(url);
    private Session otherUser;

    @BeforeAll
    static void needsPostgres() {
        Fixtures.assumePostgres();
    }

    @BeforeEach
    void connectAsAnotherUser() throws SQLException {
        execute(url, "create role other_" + schema);
        otherUser = new Session(fixtures.closing(source(asOtherUser).getConnection()));
        otherUser.execute("listen " + publicChannel);
    }

    @AfterEach
    void close() {
        fixtures.close();
    }

    @Test
    void otherUser_hearsNothing_andIsNotHeard() throws Exception {
        List<Heard> servers = List.of(Heard.on(fixtures.direct(url)), Heard.on(fixtures.listening(url)));
        sender.lease(LONG).release();
        Lease lease = sender.lease(LONG);
        sender.lease(LONG).release();

        signalAsOtherUser();
        write(lease, "first", "a");
        write(lease, "second", "a");
        sender.delete("first");
        sender.signal("room", bytes("last"));

        for (Heard heard : servers) {
            heard.await("signal room last");
            assertEquals(List.of("changed first", "changed second", "changed first", "signal room last"), heard.lines);
        }
        assertEquals(List.of(), heardByOtherUser());
    }

    /* The token and the time of expiry are as a release before 2.0.0 leaves them. */
    @Test
    void leaseOfAnOlderRelease_opensNoOtherChannel() throws SQLException {
        Heard heard = Heard.on(fixtures.direct(url));
        execute(url, "insert into crdt_identity values (1, 7, 0, 30000, " + Postgres.NOW + " + 600000, 0, '')");

        signalAsOtherUser();
        sender.signal("room", bytes("last"));

        heard.await("signal room last");
        assertEquals(List.of("signal room last"), heard.lines);
        assertEquals(List.of(), heardByOtherUser());
    }

    @Test
    void secret_isInNoStatement_andListeningNeedsNoPrivilege() {
        List<String> statements = new CopyOnWriteArrayList<>();
        Store store = JdbcStore.of(source(url), Intercepted.of(source(asOtherUser), statements::add));
        Heard heard = Heard.on(fixtures.closing(store));

        sender.signal("room", bytes("hello"));
        heard.await("signal room hello");
        store.close();

        String secret = value(url, SECRET);
        assertEquals(32, secret.length());
        assertTrue(statements.stream().noneMatch(sql -> sql.contains(secret)), statements::toString);
    }

    @Test
    void userWithoutPlpgsql_listens() {
        execute(url, "create database plain_" + schema);
        String plain = url.replace("/postgres?", "/plain_" + schema + "?");
        execute(plain, "create schema " + schema + "; revoke usage on language plpgsql from public");
        String limited = asOtherUser.replace("/postgres?", "/plain_" + schema + "?");
        Heard heard = Heard.on(
                fixtures.closing(JdbcStore.of(source(plain), source(limited)).createSchema()));

        fixtures.direct(plain).signal("room", bytes("hello"));

        heard.await("signal room hello");
    }

    @Test
    void restoreOfABackupWithoutTheSecret_bringsRunningAndNewProcessesTogether() {
        Store running = fixtures.listening(url);
        Lease lease = running.lease(LONG);
        Heard atRunning = Heard.on(running);
        String before = value(url, SECRET);
        execute(url, "delete from crdt_mark; delete from crdt_identity");
        Heard atNew = Heard.on(fixtures.direct(url));
        assertNotEquals(before, value(url, SECRET));

        assertThrows(FencedException.class, () -> lease.append(List.of()));

        await("the running process listens again", () -> atRunning.beginnings.get() > 1);
        running.signal("room", bytes("of the running"));
        sender.signal("room", bytes("of the new"));
        atNew.await("signal room of the running");
        atRunning.await("signal room of the new");
    }

    @Test
    void copyInAnotherSchema_hasItsOwnChannel() {
        Heard original = Heard.on(fixtures.direct(url));
        String copyUrl = PostgresCluster.shared().newSchema();
        Store copy = fixtures.direct(copyUrl);
        execute(copyUrl, "insert into crdt_mark select * from " + schema + ".crdt_mark");

        copy.signal("room", bytes("of the copy"));
        sender.signal("room", bytes("last"));

        original.await("signal room last");
        assertEquals(List.of("signal room last"), original.lines);
    }

    private void signalAsOtherUser() throws SQLException {
        otherUser.query("select pg_notify(?, ?)", row -> true, publicChannel, "abc 0 1 signal\npublic\n");
    }

    /* Notifications arrive in the order of their commits, so the user's own comes after all earlier ones. */
    private List<String> heardByOtherUser() throws SQLException {
        otherUser.execute("notify " + publicChannel);
        Connection connection = otherUser.connection();
        PGConnection driver = connection.unwrap(PGConnection.class);
        int own = driver.getBackendPID();
        return Stream.of(driver.getNotifications())
                .filter(each -> each.getPID() != own)
                .map(PGNotification::getParameter)
                .toList();
    }
}
