// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.released.Recorder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the recordings of {@link StoredServiceTest}, see {@link Recorder}. */
@Tag("long")
final class ServiceRecordingsTest {

    @TempDir
    Path scratch;

    @Test
    void sqlite_isWritten() throws Exception {
        Recorder recorder = recorder();
        Path folder = recorder.folder();

        recorder.run(StoredServiceTest.class, folder.resolve("data"), "jdbc:sqlite:" + folder.resolve("shop.db"));

        recorder.keep("sqlite.zip", folder);
    }

    @Test
    void postgresql_isWritten() throws Exception {
        assumeTrue(PostgresCluster.isInstalled() || Recorder.isRecording(), PostgresCluster.MISSING);
        Recorder recorder = recorder();
        Path folder = recorder.folder();
        String url = PostgresCluster.shared().newSchema();

        recorder.run(StoredServiceTest.class, folder.resolve("data"), url);

        Files.writeString(folder.resolve("tables.sql"), PostgresCluster.shared().dump(url));
        recorder.keep("postgresql.zip", folder);
    }

    private Recorder recorder() {
        return new Recorder(scratch, "extensions/examples/src/test/resources/org/crdt4j/examples/service");
    }
}
