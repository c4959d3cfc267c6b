// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;

/**
 * What one operation took, in measures that do not depend on the speed of the machine.
 *
 * @param allocated the bytes that the thread allocated
 * @param sent the bytes of its messages
 */
record Cost(long allocated, long sent) {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /* room for a few more levels of a tree, and for longer numbers */
    private static final int ALLOCATED_SLACK = 2_048;
    private static final int SENT_SLACK = 16;

    static Cost of(Runnable operation) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        if (before < 0) {
            throw new UnsupportedOperationException("this JVM does not count the bytes that a thread allocates");
        }
        operation.run();
        return new Cost(THREADS.getCurrentThreadAllocatedBytes() - before, 0);
    }

    Cost sending(List<byte[]> messages) {
        return new Cost(
                allocated,
                messages.stream().mapToLong(message -> message.length).sum());
    }

    Cost allocatingTimes(int factor) {
        return new Cost(allocated * factor, sent);
    }

    /** {@return whether this is more than a logarithm of the size explains} */
    boolean exceeds(Cost small) {
        return allocated > small.allocated * 3 / 2 + ALLOCATED_SLACK || sent > small.sent * 3 / 2 + SENT_SLACK;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,d B", allocated) + (sent == 0 ? "" : " (" + sent + " sent)");
    }
}
