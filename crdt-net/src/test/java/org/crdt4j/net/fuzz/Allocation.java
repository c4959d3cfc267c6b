// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Limits how much a decoder may allocate, because a fuzzer does not report excessive allocation by itself. */
final class Allocation {
    /** The system property that is true while the fuzzer's own instrumentation allocates on the measured thread. */
    static final String IS_DISTORTED = "crdt4j.allocationIsDistorted";

    private static final ThreadMXBean BEAN = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** What is allocated for any input: buffers, and the message of an exception. */
    private static final long FIXED = 2 << 20;

    /** Deflate produces at most this many bytes from one. */
    private static final long DEFLATED = 1032;

    private Allocation() {}

    /**
     * Runs code that reads an input, and a second time if it allocated too much, because loading classes takes memory once.
     *
     * @param input the input
     * @param each how many bytes may be allocated for each byte of the input
     * @param reading the code
     * @throws IllegalStateException if it allocates more both times
     */
    static void bounded(byte[] input, long each, Runnable reading) {
        long most = FIXED + each * input.length;
        if (taken(reading) > most && !Boolean.getBoolean(IS_DISTORTED)) {
            long again = taken(reading);
            if (again > most) {
                throw new IllegalStateException(again + " bytes allocated for " + input.length);
            }
        }
    }

    private static long taken(Runnable reading) {
        long before = BEAN.getCurrentThreadAllocatedBytes();
        reading.run();
        return BEAN.getCurrentThreadAllocatedBytes() - before;
    }

    /** Returns how many bytes each byte of a message may expand to: more than one only if the message is compressed. */
    static long expansion(byte[] message) {
        return message.length > 0 && message[0] < 0 ? DEFLATED : 1;
    }
}
