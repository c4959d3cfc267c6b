// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last release and today's version read the pieces into which the other divides a long text. */
final class LongTextAcrossVersionsTest {

    @Test
    @Tag("slow")
    void firstCopy_arrivesInBothDirections() {
        AnyLongText old = ReleasedVersion.last().start(AnyLongText.class, LongTextProgram.class);
        checkCopies(old, new LongTextProgram());
        checkCopies(new LongTextProgram(), old);
    }

    /* Today's classes send one piece, two pieces and many small ones. */
    private static void checkCopies(AnyLongText sender, AnyLongText receiver) {
        checkCopy(sender, receiver, 2_000, 64 << 20);
        if (Scale.isFull()) {
            checkCopy(sender, receiver, 6_000, 64 << 20);
        }
        checkCopy(sender, receiver, 2_000, 16 << 10);
    }

    private static void checkCopy(AnyLongText sender, AnyLongText receiver, int words, int maxMessageBytes) {
        List<byte[]> messages = new ArrayList<>();
        String text = sender.send(words, maxMessageBytes, messages);
        assertTrue(text.length() > 16_384);
        assertEquals(text, receiver.receive(maxMessageBytes, messages));
    }
}
