// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;

/** Releases divide a long text into pieces of different sizes, and read those of each other. */
final class LongTextAcrossVersionsTest {

    @ParameterizedTest
    @LiveReleases(since = ReleasedVersion.V0_2_0)
    void firstCopy_arrivesInBothDirections(ReleasedVersion release) {
        AnyLongText old = release.start(AnyLongText.class, LongTextProgram.class);
        checkCopies(old, new LongTextProgram());
        checkCopies(new LongTextProgram(), old);
    }

    /* Today's classes send one piece, two pieces and many small ones. */
    private static void checkCopies(AnyLongText sender, AnyLongText receiver) {
        checkCopy(sender, receiver, 2_000, 64 << 20);
        checkCopy(sender, receiver, 6_000, 64 << 20);
        checkCopy(sender, receiver, 2_000, 16 << 10);
    }

    private static void checkCopy(AnyLongText sender, AnyLongText receiver, int words, int maxMessageBytes) {
        List<byte[]> messages = new ArrayList<>();
        String text = sender.send(words, maxMessageBytes, messages);
        assertTrue(text.length() > 16_384);
        assertEquals(text, receiver.receive(maxMessageBytes, messages));
    }
}
