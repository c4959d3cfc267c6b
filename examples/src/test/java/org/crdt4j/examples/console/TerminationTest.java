// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class TerminationTest {

    @Test
    void aSignal_endsTheWait_whileTheInputIsOpen() throws Exception {
        Thread signal;
        try (PipedOutputStream terminal = new PipedOutputStream();
                Termination end = Termination.expected()) {
            signal = new Thread(end::terminate);
            signal.start();
            assertEquals(OptionalLong.empty(), end.awaitOrEndOf(new PipedInputStream(terminal)));
        }
        signal.join();
    }

    @Test
    void theEndOfTheInput_endsTheWait() throws IOException {
        try (Termination end = Termination.expected()) {
            assertEquals(OptionalLong.of(3), end.awaitOrEndOf(new ByteArrayInputStream(new byte[3])));
        }
    }

    @Test
    void anUnreadableInput_isReported() throws IOException {
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        try (Termination end = Termination.expected()) {
            assertThrows(IOException.class, () -> end.awaitOrEndOf(closed));
        }
    }
}
