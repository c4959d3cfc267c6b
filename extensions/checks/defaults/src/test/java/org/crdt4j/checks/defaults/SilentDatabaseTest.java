// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.crdt4j.checks.defaults.Application.Kind;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.released.ReleasedVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults last for their real time, because the default timeouts are what is tested. The tests mostly wait, and run side by side. */
@Tag("long")
@EnabledIf(value = "org.crdt4j.jdbc.testing.PostgresCluster#isInstalled", disabledReason = PostgresCluster.MISSING)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(1_500)
final class SilentDatabaseTest {

    private static final String WAITING = " from pg_stat_activity where wait_event_type = 'Lock'";

    private static void awaitConfirmations(List<Server> servers) throws InterruptedException {
        for (Server server : servers) {
            server.awaitConfirmation();
        }
    }

    @Test
    void silentPrimary_isReplacedAfterTwoSeconds() throws Exception {
        try (Scene scene = new Scene("quick-failover", false)) {
            PostgresCluster standby = scene.addStandby(true);
            List<Server> servers = scene.startAllPools();

            scene.silence(2);
            standby.promote();
            scene.replacePrimaryBy(standby);

            awaitConfirmations(servers);
            scene.assertNoWriteIsLost();
        }
    }

    @Test
    void silentPrimary_isReplacedAfterTwoMinutes_byAStandbyThatLacksCommits() throws Exception {
        try (Scene scene = new Scene("long-failover", false)) {
            List<Server> servers = scene.startAllPools();
            PostgresCluster standby = scene.addStandby(false);
            standby.promote();
            awaitConfirmations(servers);

            scene.silence(120);
            scene.replacePrimaryBy(standby);

            awaitConfirmations(servers);
            scene.assertNoWriteIsLost();
            for (Server server : servers) {
                assertEquals(
                        1, server.linesWith("although the lease had expired").size(), server.toString());
                assertEquals(1, server.linesWith("lacks confirmed changes").size(), server.toString());
            }
        }
    }

    @Test
    void databaseThatHangsAtTheLogin_isUsedAgain_orTheLogNamesTheSetting() throws Exception {
        try (Scene scene = new Scene("hung-login", false)) {
            List<Server> servers = scene.startAllPools();
            Server unlimited = scene.startBesideTheLedger(Kind.NO_POOL);

            scene.silence(75);
            scene.reconnect();

            awaitConfirmations(servers);
            scene.assertNoWriteIsLost();
            assertFalse(unlimited.linesWith("socketTimeout").isEmpty(), unlimited.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lockedTable_keepsNoSessionWhoseClientHasGivenUp(boolean usesPgBouncer) throws Exception {
        assumeTrue(!usesPgBouncer || PostgresCluster.hasPgBouncer(), "PgBouncer was NOT tested: install it");
        try (Scene scene = new Scene(usesPgBouncer ? "locked-table-pgbouncer" : "locked-table", usesPgBouncer)) {
            List<Server> servers = scene.startAllPools();

            try (Connection holder = DriverManager.getConnection(scene.directUrl());
                    Statement statement = holder.createStatement()) {
                statement.execute("begin; lock table crdt_space");
                Watch.throughout(
                        "no session waits for more than 45 s",
                        Duration.ofMinutes(2),
                        () -> count(statement, WAITING + " and clock_timestamp() - query_start > '45 s'") == 0);
                assertTrue(count(statement, WAITING) <= 10 + 4 + 6, "more sessions wait than the three pools have");
            }

            awaitConfirmations(servers);
            scene.assertNoWriteIsLost();
        }
    }

    private static int count(Statement statement, String from) {
        try {
            statement.execute(
                    "select pg_stat_clear_snapshot()"); // or the open transaction would repeat its first answer
            try (ResultSet row = statement.executeQuery("select count(*)" + from)) {
                row.next();
                return row.getInt(1);
            }
        } catch (SQLException failure) {
            throw new AssertionError(failure);
        }
    }

    @Test
    void serversOfTheLastRelease_runBesideTodays_throughAFailoverAndARollingUpdate() throws Exception {
        try (Scene scene = new Scene("mixed-versions", false)) {
            PostgresCluster standby = scene.addStandby(true);
            Server oldManual = scene.start(Kind.MANUAL, ReleasedVersion.last());
            Server oldStarter = scene.start(Kind.STARTER, ReleasedVersion.last());
            Server editors = scene.start(Kind.EDITORS);
            scene.start(Kind.MANUAL).stop();
            Server rolledBack = scene.start(Kind.MANUAL, ReleasedVersion.last());
            oldManual.stop();
            Server manual = scene.start(Kind.MANUAL);

            scene.silence(2);
            standby.promote();
            scene.replacePrimaryBy(standby);
            awaitConfirmations(List.of(oldStarter, rolledBack, editors, manual));

            oldStarter.stop();
            Server starter = scene.start(Kind.STARTER);
            rolledBack.stop();
            awaitConfirmations(List.of(editors, manual, starter, scene.start(Kind.MANUAL)));
            scene.assertNoWriteIsLost();
        }
    }
}
