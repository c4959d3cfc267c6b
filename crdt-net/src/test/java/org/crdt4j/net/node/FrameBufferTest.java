// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.FrameDecoder;
import org.crdt4j.net.message.LinkMessage.Data;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The frames that an older peer gets for a long message. */
final class FrameBufferTest {

    @ParameterizedTest
    @ValueSource(ints = {4097, 8192, 200_000})
    void shortFrames_addUpToTheMessage(int size) throws Exception {
        byte[] body = new byte[size];
        new Random(size).nextBytes(body);
        FrameDecoder decoder = new FrameDecoder(Frame.LIMIT);
        FrameBuffer frames = new FrameBuffer(ReplicaId.of(1), (bytes, length) -> decoder.feed(bytes, 0, length));
        frames.addInShortFrames(Data.Kind.END, body);
        frames.flush();
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        while (received.size() < size) {
            Data data = assertInstanceOf(Data.class, decoder.next());
            received.writeBytes(data.body());
            assertTrue(data.body().length <= 4096);
            assertEquals(received.size() < size ? Data.Kind.FRAGMENT : Data.Kind.END, data.kind());
        }
        assertArrayEquals(body, received.toByteArray());
    }
}
