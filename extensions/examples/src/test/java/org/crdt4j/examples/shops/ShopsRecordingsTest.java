// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.released.Recorder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the recording of {@link StoredShopsTest}, see {@link Recorder}. */
@Tag("long")
final class ShopsRecordingsTest {

    @TempDir
    Path scratch;

    @Test
    void tables_areWritten() throws Exception {
        assumeTrue(PostgresCluster.isInstalled() || Recorder.isRecording(), PostgresCluster.MISSING);
        Recorder recorder = new Recorder(scratch, "extensions/examples/src/test/resources/org/crdt4j/examples/shops");
        String url = PostgresCluster.shared().newSchema();

        recorder.run(StoredShopsTest.class, url);

        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream compressed = new GZIPOutputStream(bytes)) {
            compressed.write(PostgresCluster.shared().dump(url).getBytes(StandardCharsets.UTF_8));
        }
        recorder.keep("tables.sql.gz", bytes.toByteArray());
    }
}
