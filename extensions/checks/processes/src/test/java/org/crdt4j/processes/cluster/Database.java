// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.cluster;

import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.processes.messages.Waits;

/** A primary with a synchronous standby, and perhaps a PgBouncer in front. */
public final class Database implements AutoCloseable {
    private final boolean usesPgBouncer;
    private final List<PostgresCluster> running = new ArrayList<>();
    private final String firstAddress;
    private final String firstUrl;
    private PostgresCluster primary;
    private PostgresCluster standby;
    private String addressForPools;

    Database(boolean usesPgBouncer) {
        this.usesPgBouncer = usesPgBouncer;
        primary = PostgresCluster.start("fsync=off", "wal_keep_size=256MB");
        running.add(primary);
        firstAddress = primary.address();
        firstUrl = primary.newSchema();
        startPooler();
        addStandby();
    }

    /** Returns the URL for reaching the tables at an address. The timeout lets a server notice a silent link within a round. */
    String url(String address) {
        return plainUrl(address) + "&socketTimeout=4";
    }

    private String plainUrl(String address) {
        return firstUrl.replace(firstAddress, address);
    }

    String addressForPools() {
        return addressForPools;
    }

    String addressOfPrimary() {
        return primary.address();
    }

    public String addressOfStandby() {
        return standby.address();
    }

    private void startPooler() {
        String url = plainUrl(primary.address());
        addressForPools = URI.create((usesPgBouncer ? primary.pgBouncer(url) : url).substring("jdbc:".length()))
                .getAuthority();
    }

    /** Gives the primary a new standby, and waits until that has all commits. */
    public void addStandby() {
        standby = primary.standby();
        running.add(standby);
        primary.configure("synchronous_standby_names", "*");
        awaitStandby();
    }

    /** A commit that writes something returns when the synchronous standby has it, and with it all earlier ones. */
    private void awaitStandby() {
        primary.await("exists (select from pg_stat_replication where sync_state = 'sync')");
        PostgresCluster.execute(plainUrl(primary.address()), "select pg_logical_emit_message(true, 'check', '')");
    }

    /** Crashes the primary, and starts it again. */
    public void crashPrimary(long downMillis) {
        primary.crash();
        Waits.pause(downMillis);
        primary.restart();
        awaitStandby();
    }

    /** Crashes the standby, and starts it again. Commits wait for it meanwhile. */
    public void crashStandby(long downMillis) {
        standby.crash();
        Waits.pause(downMillis);
        standby.restart();
        awaitStandby();
    }

    /** Lets the standby answer with old data, or catch up. It receives commits either way. */
    public void setStandbyLagging(boolean isLagging) {
        PostgresCluster.execute(
                plainUrl(standby.address()),
                isLagging ? "select pg_wal_replay_pause()" : "select pg_wal_replay_resume()");
    }

    /** Lets the commits of all servers wait until the returned connection ends. Reads and marks go on. */
    public Connection holdCommits() throws SQLException {
        Connection connection = DriverManager.getConnection(plainUrl(primary.address()));
        try (Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("lock table crdt_identity in exclusive mode");
        }
        return connection;
    }

    /** Crashes the primary, and promotes the standby, which has every confirmed commit. */
    public void failOver() {
        primary.crash();
        standby.promote();
        replacePrimary();
    }

    /** Lets the primary go on alone. The standby gets none of its further commits. */
    public void detachStandby() {
        standby.promote();
        primary.configure("synchronous_standby_names", "");
    }

    /** Crashes the primary, and replaces it by the standby that was detached. */
    public void failOverToDetachedStandby() {
        primary.crash();
        replacePrimary();
    }

    /** The old primary keeps its PgBouncer until the end, so that links which still lead there find no other program at its port. */
    private void replacePrimary() {
        primary = standby;
        startPooler();
    }

    @Override
    public void close() {
        running.forEach(PostgresCluster::close);
    }
}
