// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.file.Path;
import org.crdt4j.released.Recorder;
import org.crdt4j.released.ReleasedVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the recordings of {@link StoredMarksTest}, see {@link Recorder}. */
@Tag("long")
final class MarksRecordingsTest {

    @TempDir
    Path scratch;

    @Test
    void counterAndOffset_areWritten() throws Exception {
        Recorder recorder = new Recorder(scratch, "extensions/crdt-kafka/src/test/resources/org/crdt4j/kafka");
        Path export = recorder.folder().resolve("export");
        Path mark = export.resolveSibling("mark");

        recorder.run(StoredMarksTest.class, ReleasedVersion.last().name(), export, mark);

        recorder.keep("counter.bin", export);
        recorder.keep("mark.txt", mark);
    }
}
