// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import com.zaxxer.hikari.HikariConfig;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("slow")
@Tag("thresholds")
final class PostgresLawsTest {
    private final Fixtures fixtures = new Fixtures();

    @BeforeAll
    static void needsPostgres() {
        Fixtures.assumePostgres();
    }

    @AfterEach
    void close() {
        fixtures.close();
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> usualPool() {
        return laws(PostgresCluster.shared().newSchema(), config -> {});
    }

    @TestFactory
    Stream<DynamicTest> serializablePoolWithoutAutoCommit() {
        return laws(PostgresCluster.shared().newSchema(), config -> {
            config.setAutoCommit(false);
            config.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        });
    }

    @TestFactory
    Stream<DynamicTest> poolOfOne() {
        return laws(PostgresCluster.shared().newSchema(), config -> config.setMaximumPoolSize(1));
    }

    @TestFactory
    Stream<DynamicTest> pgBouncerInTransactionMode() {
        Assumptions.assumeTrue(PostgresCluster.hasPgBouncer(), "PgBouncer was NOT tested: it is not installed");
        PostgresCluster cluster = PostgresCluster.shared();
        return laws(cluster.pgBouncer(cluster.newSchema()) + "&prepareThreshold=0", config -> {});
    }

    private Stream<DynamicTest> laws(String url, Consumer<HikariConfig> settings) {
        DataSource pool = fixtures.pool(url, settings);
        return Fixtures.laws(() -> {
            fixtures.closing(JdbcStore.of(pool).createSchema());
            PostgresCluster.execute(
                    url,
                    "delete from crdt_identity; delete from crdt_space; delete from crdt_change; delete from crdt_snapshot;"
                            + " delete from crdt_mark");
            return JdbcStore.of(pool);
        });
    }
}
