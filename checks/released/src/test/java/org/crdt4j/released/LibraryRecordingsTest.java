// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the API and the recordings of this module, see {@link Recorder}. The directories have a Yjs document, so the extensions write them. */
@Tag("long")
final class LibraryRecordingsTest {

    @TempDir
    Path scratch;

    @Test
    void api_isWritten() throws Exception {
        ApiProgram.record(new Recorder(scratch, "checks/released/api"));
    }

    @Test
    void storedData_isWritten() throws Exception {
        Recorder recorder = new Recorder(scratch, Recordings.OF_THE_LIBRARY);
        Path export = recorder.folder().resolve("export");
        recorder.run(RecordsProgram.class, export);
        recorder.keep("records.bin", export);

        recordFolder(recorder, "saved.zip", StoredSavedBytesTest.class);
        recordFolder(recorder, "skipped.zip", StoredSkippedOffsetsTest.class);
        recordFolder(recorder, "tables.zip", TablesProgram.class);
        recordFolder(recorder, "encodings.zip", StoredEncodingsTest.class);
    }

    private static void recordFolder(Recorder recorder, String name, Class<?> program) throws Exception {
        Path folder = recorder.folder();
        recorder.run(program, folder);
        recorder.keep(name, folder);
    }
}
