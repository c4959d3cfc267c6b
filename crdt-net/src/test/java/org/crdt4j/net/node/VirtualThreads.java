// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.concurrent.ThreadFactory;
import org.crdt4j.net.threads.Threads;

/** An application may give a node virtual threads, so some tests do. */
final class VirtualThreads {
    private VirtualThreads() {}

    /** Returns a factory for virtual threads where the JDK has them, else for daemon threads. */
    static ThreadFactory ifAny(String prefix) {
        if (Runtime.version().feature() < 21) {
            return Threads.platform(prefix);
        }
        try {
            // By reflection, because this is compiled for 17.
            Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
            Class<?> type = Class.forName("java.lang.Thread$Builder");
            Object named = type.getMethod("name", String.class, long.class).invoke(builder, prefix, 0L);
            return (ThreadFactory) type.getMethod("factory").invoke(named);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK has virtual threads, but they cannot be created", e);
        }
    }
}
