// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.exchange;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Limits each read and write of a file's stream. The JDK keeps direct memory of the size of its largest transfer for each thread. */
final class ShortTransfers {

    private static final int BYTES = 8 << 10;

    private ShortTransfers() {}

    static InputStream from(InputStream file) {
        return new FilterInputStream(file) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return in.read(bytes, offset, Math.min(length, BYTES));
            }
        };
    }

    static OutputStream to(OutputStream file) {
        return new FilterOutputStream(file) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int left = length; left > 0; left -= BYTES) {
                    out.write(bytes, offset + length - left, Math.min(left, BYTES));
                }
            }
        };
    }
}
