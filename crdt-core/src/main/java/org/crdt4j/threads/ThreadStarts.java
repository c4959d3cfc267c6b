// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Starts each thread of this package, so that a test can let starts fail as they do when the system has no thread left. Thread-safe. */
public final class ThreadStarts {

    /** Lasts until it is closed. */
    public interface Refusal extends AutoCloseable {
        @Override
        void close();
    }

    private static final List<Predicate<String>> REFUSED = new CopyOnWriteArrayList<>();

    private ThreadStarts() {}

    /** Lets the start of each thread whose name meets a condition fail with an {@link OutOfMemoryError}. This is for tests. */
    public static Refusal refuse(Predicate<String> names) {
        REFUSED.add(names);
        return () -> REFUSED.remove(names);
    }

    static void start(Thread thread, ClassLoader loader) {
        for (Predicate<String> names : REFUSED) {
            if (names.test(thread.getName())) {
                throw new OutOfMemoryError("unable to create native thread");
            }
        }
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        thread.start();
    }
}
