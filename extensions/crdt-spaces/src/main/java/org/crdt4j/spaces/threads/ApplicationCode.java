// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import java.util.function.Supplier;
import org.crdt4j.threads.Workers;

/**
 * Calls code of the application, which may block for any length of time. The caller must hold no lock and must not be the writer, and tests check that. If the caller is
 * one of some {@link Workers}, it does not count towards their limit during the call, so no other task waits for it.
 */
public final class ApplicationCode {

    private ApplicationCode() {}

    /** Calls code on the current thread, and returns its result. */
    public static <R> R call(Supplier<R> code) {
        assert !Threads.isWriter(Thread.currentThread())
                : "code of the application is called on the thread of the writer";
        RankedLock.checkNoneHeld("code of the application is called");
        return Workers.outsideTheLimit(code);
    }

    /** Calls code on the current thread. */
    public static void run(Runnable code) {
        boolean unused = call(() -> {
            code.run();
            return true;
        });
    }
}
