// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Reads many bytes of a stream. */
public final class InputStreams {

    private static final int FIRST_CAPACITY = 8192;

    private InputStreams() {}

    /** Reads a number of bytes, or fewer if the stream ends. The memory grows with what is read, so a wrong number does no harm. */
    public static byte[] readUpTo(InputStream in, int most) throws IOException {
        byte[] bytes = new byte[Math.min(most, FIRST_CAPACITY)];
        int length = 0;
        while (length < most) {
            if (length == bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(most, 4L * length));
            }
            int count = in.read(bytes, length, bytes.length - length);
            if (count < 0) {
                return Arrays.copyOf(bytes, length);
            }
            length += count;
        }
        return bytes;
    }
}
