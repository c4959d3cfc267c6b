// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.spaces.protocol.Block;
import org.crdt4j.spaces.protocol.Frame;
import org.junit.jupiter.api.Test;

final class PartialUploadsTest {

    private static final int SLICE = 2_000;
    private static final long MINUTE = 60 * EndpointSettings.TICKS_A_SECOND;

    private final PartialUploads uploads = new PartialUploads(4 * SLICE);
    private final byte[] content = new byte[4 * SLICE];
    private long now;

    PartialUploadsTest() {
        new Random(1).nextBytes(content);
    }

    private PartialUploads.Progress send(String user, int slice) {
        return uploads.add(
                new PartialUploads.Sender(user, ReplicaId.of(1)),
                new Frame.Slice("space", Block.of(content).key(), content.length, slice * SLICE),
                Arrays.copyOfRange(content, slice * SLICE, (slice + 1) * SLICE),
                now);
    }

    @Test
    void slicesOutOfPlaceAreIgnored_andTheAnswerSaysWhereToGoOn() {
        assertEquals(0, send("ann", 1).bytes());
        assertEquals(SLICE, send("ann", 0).bytes());
        assertEquals(2 * SLICE, send("ann", 1).bytes());
        assertEquals(2 * SLICE, send("ann", 0).bytes());
        assertEquals(2 * SLICE, send("ann", 3).bytes());
        assertEquals(0, send("bob", 2).bytes());
        assertEquals(3 * SLICE, send("ann", 2).bytes());
        assertArrayEquals(content, send("ann", 3).upload());
        assertEquals(0, send("ann", 3).bytes());
    }

    @Test
    void anotherUploadOfTheSameSenderReplacesTheFirst() {
        send("ann", 0);
        content[0]++;
        assertEquals(0, send("ann", 1).bytes());
    }

    @Test
    void withoutRoomTheLaterUploadGivesWay_unlessTheEarlierHasPaused() {
        for (int slice = 0; slice < 2; slice++) {
            send("ann", slice);
            send("bob", slice);
        }
        assertEquals(3 * SLICE, send("ann", 2).bytes());
        assertEquals(0, send("bob", 2).bytes());
        send("bob", 0);
        assertThrows(Exchange.Decline.class, () -> send("bob", 1));

        now += 2 * MINUTE;
        send("bob", 0);
        assertEquals(2 * SLICE, send("bob", 1).bytes());
        assertEquals(0, send("ann", 3).bytes());
    }

    @Test
    void anUploadThatIsNotContinuedIsDropped() {
        send("ann", 0);
        now = 15 * MINUTE;
        uploads.tick(now);
        assertEquals(2 * SLICE, send("ann", 1).bytes());
        now += 16 * MINUTE;
        uploads.tick(now);
        assertEquals(0, send("ann", 2).bytes());
    }
}
