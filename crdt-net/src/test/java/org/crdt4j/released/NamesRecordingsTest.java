// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the recording of {@link ReleasedNamesTest}, see {@link Recorder}. */
@Tag("long")
final class NamesRecordingsTest {

    @TempDir
    Path scratch;

    @Test
    void names_areWritten() throws Exception {
        Recorder recorder = new Recorder(scratch, "crdt-net/src/test/resources/org/crdt4j/released");

        recorder.keep("names.txt", recorder.run(ReleasedNamesTest.class));
    }
}
