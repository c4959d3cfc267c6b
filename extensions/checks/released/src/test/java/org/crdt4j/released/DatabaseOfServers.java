// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.crdt4j.jdbc.Database;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.provider.Arguments;

/** Gives each test an empty database, SQLite or PostgreSQL, for servers of a release and of today's version. */
abstract class DatabaseOfServers {
    static final String PLAN = "plan/2026";
    static final String NOTES = "notes";

    final Processes processes = new Processes();

    @Parameter(0)
    ReleasedVersion release;

    @Parameter(1)
    Database kind;

    String database;

    static Stream<Arguments> withEachDatabase(List<ReleasedVersion> releases) {
        return releases.stream()
                .flatMap(release -> Stream.of(Database.values()).map(kind -> Arguments.of(release, kind)));
    }

    @BeforeEach
    void createDatabase(@TempDir Path directory) {
        if (kind == Database.POSTGRESQL) {
            assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
            database = PostgresCluster.shared().newSchema();
        } else {
            database = directory.resolve("server.db").toString();
        }
    }

    @AfterEach
    void close() {
        processes.close();
    }

    static void change(YDocument document, long seed) {
        Random random = new Random(seed);
        for (int change = 0; change < 40; change++) {
            YjsWorkload.change(document, random);
        }
    }
}
