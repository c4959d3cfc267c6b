// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the recordings of {@link ReleasedMessagesTest}, see {@link Recorder}. */
@Tag("long")
final class MessagesRecordingsTest {

    @TempDir
    Path scratch;

    @Test
    void messages_areWritten() throws Exception {
        Recorder recorder = new Recorder(scratch, "crdt-core/src/test/resources/org/crdt4j/released");
        Path messages = recorder.folder().resolve("messages");

        recorder.keep("messages.txt", recorder.run(ReleasedMessagesTest.class, messages));
        recorder.keep("messages.bin", messages);
    }
}
