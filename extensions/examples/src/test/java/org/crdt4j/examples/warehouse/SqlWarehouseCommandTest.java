// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.examples.console.Captured;
import org.crdt4j.examples.console.Job;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlWarehouseCommandTest {

    private static final GroundTruth SOME = new GroundTruth(sku -> sku.hashCode() % 40 == 0);

    @TempDir
    Path directory;

    private String run(int exit, String... arguments) {
        Captured all = new Captured();
        List<String> options = new ArrayList<>(List.of("--out", directory.toString()));
        options.addAll(List.of(arguments));
        assertEquals(exit, SqlWarehouseCommand.demo(options, SOME, all, all), all::toString);
        return all.toString();
    }

    private String equalsTheTruth(String... arguments) {
        String report = run(Job.DONE, arguments);
        assertEquals(
                4, report.lines().filter(line -> line.startsWith("Truth: ok")).count(), report);
        assertTrue(report.contains("\nKilled "), report);
        return report;
    }

    private String complaint(int exit, String... arguments) {
        String text = run(exit, arguments);
        assertEquals(1, text.lines().count(), text);
        assertFalse(text.contains("s3cret"), text);
        return text;
    }

    @Test
    @Tag("long")
    void sqlite_needsNoSetUp() throws IOException {
        Files.writeString(directory.resolve("spaces.db"), "left by a run that was cut off");
        assertTrue(equalsTheTruth().contains("SQLite in " + directory.resolve("spaces.db")));
        assertFalse(Files.readString(directory.resolve("report.html")).contains("link is cut"));
    }

    @Test
    @Tag("long")
    void postgres_canBeUsedTwice() {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String url = PostgresCluster.shared().newSchema();
        assertFalse(equalsTheTruth("--jdbc", url).contains("password"));
        equalsTheTruth("--jdbc", url);
    }

    @Test
    @Tag("long")
    void postgresThatRefuses_isOneLine() {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String url = PostgresCluster.shared().newSchema();
        assertEquals(
                "crdt: cannot use PostgreSQL at " + PostgresCluster.shared().address()
                        + "/shop: FATAL: database \"shop\" does not exist",
                complaint(Job.FAILED, "--jdbc", url.replace("/postgres?", "/shop?"))
                        .strip());
        assertTrue(complaint(Job.FAILED, "--jdbc", url + "&password=s3cret").contains("authentication failed"));
        assertTrue(complaint(Job.FAILED, "--jdbc", url + "&currentSchema=none").contains("no schema"));
    }

    @Test
    void fileThatIsNoDatabase_isOneLineAndUnchanged() throws IOException {
        String text = "some notes, and no database";
        Path file = Files.writeString(directory.resolve("notes.txt"), text);
        assertTrue(complaint(Job.FAILED, "--jdbc", "jdbc:sqlite:" + file).contains("not a database"));
        assertEquals(text, Files.readString(file));
    }

    @Test
    void wrongUrl_showsTheUsageAndNoPassword() {
        for (String url : List.of(
                "",
                "postgres://ann:s3cret@localhost/shop",
                "jdbc:mysql://localhost/shop?password=s3cret",
                "jdbc:postgresql://ann:s3cret@localhost/shop",
                "jdbc:postgresql://localhost:port/shop?password=s3cret",
                "jdbc:postgresql://localhost/shop;password=s3cret",
                "jdbc:sqlite::memory:")) {
            assertTrue(complaint(Job.USAGE, "--jdbc", url).contains("jdbc:sqlite:FILE"), url);
        }
        String url = "jdbc:postgresql://localhost/shop?password=s3cret";
        assertTrue(complaint(Job.USAGE, url).contains("unknown option jdbc:..."));
        assertTrue(complaint(Job.USAGE, "--url=" + url).contains("unknown option --url=..."));
    }
}
