// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes the API and the recordings of this module, and the directories of {@link StoredDirectoriesTest}, see {@link Recorder}. */
@Tag("long")
final class ExtensionsRecordingsTest {

    @TempDir
    Path scratch;

    @Test
    void api_isWritten() throws Exception {
        ApiProgram.record(new Recorder(scratch, "extensions/checks/released/api"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"clean", "crashed", "generations", "killed", "torn", "pieces", "compacted"})
    void directory_isWritten(String kind) throws Exception {
        Recorder recorder = new Recorder(scratch, Recordings.OF_THE_LIBRARY);
        Path directory = recorder.folder();
        switch (kind) {
            case "killed" -> recorder.kill(1_030, StoringProgram.class, storing(kind, directory));
            case "torn" -> {
                recorder.run(StoringProgram.class, storing("crashed", directory));
                recorder.run(StoringProgram.class, "tear", directory);
            }
            default -> recorder.run(StoringProgram.class, storing(kind, directory));
        }
        // Opening a directory changes it, so it is kept before it is read.
        recorder.keep(kind + ".zip", directory);
        recorder.keep(kind + ".txt", recorder.run(StoringProgram.class, storing("read-" + kind, directory)));
        if (kind.equals("clean")) {
            recorder.run(StoringProgram.class, storing("export", directory));
            recorder.keep("export.bin", directory.resolveSibling("export.bin"));
        }
    }

    private static Object[] storing(String kind, Path directory) {
        return new Object[] {
            kind,
            directory,
            CollectionWorkload.class.getName(),
            SequenceWorkload.class.getName(),
            YjsWorkload.class.getName()
        };
    }

    @Test
    void devicesAndDeadlines_areWritten() throws Exception {
        Recorder recorder = ofThisModule();
        Path devices = recorder.folder();
        recorder.runInThePast(DevicesProgram.class, devices);
        recorder.keep("devices.zip", devices);

        Path deadlines = recorder.folder();
        recorder.runInThePast(DeadlinesProgram.class, deadlines.resolve("shop.db"));
        recorder.keep("deadlines.zip", deadlines);
    }

    @Test
    void deletions_areWritten() throws Exception {
        assumeTrue(PostgresCluster.isInstalled() || Recorder.isRecording(), PostgresCluster.MISSING);
        Recorder recorder = ofThisModule();
        Path folder = recorder.folder();
        String url = PostgresCluster.shared().newSchema();

        recorder.run(DeletionsProgram.class, folder, url);

        Files.writeString(folder.resolve("tables.sql"), PostgresCluster.shared().dump(url));
        recorder.keep("deletions.zip", folder);
    }

    private Recorder ofThisModule() {
        return new Recorder(scratch, "extensions/" + Recordings.OF_THE_LIBRARY);
    }
}
