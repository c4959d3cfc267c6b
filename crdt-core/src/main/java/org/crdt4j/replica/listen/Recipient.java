// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;

/**
 * Application code that receives calls until its subscription is closed; queued calls are then dropped. Two subscriptions of the same code
 * are two recipients. Thread-safe.
 */
final class Recipient<T> {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    private final Consumer<? super T> code;
    private final AtomicLong failures;
    private volatile boolean gone;

    /** Whether it gets {@link FrozenDocuments} in place of reports. */
    final boolean wantsDocuments;

    /** Creates a recipient whose exceptions are added to a count. */
    Recipient(Consumer<? super T> code, AtomicLong failures) {
        this(code, failures, false);
    }

    Recipient(Consumer<? super T> code, AtomicLong failures, boolean wantsDocuments) {
        this.wantsDocuments = wantsDocuments;
        this.code = code;
        this.failures = failures;
    }

    void leave() {
        gone = true;
    }

    /** Returns a call with an item. It never throws: failures are counted and logged. */
    Runnable call(T item) {
        return call(code, item);
    }

    /** Returns such a call of other code that belongs to the same subscription. */
    <U> Runnable call(Consumer<? super U> other, U item) {
        return () -> {
            try {
                if (!gone) {
                    other.accept(item);
                }
            } catch (Throwable failure) { // other JVM languages also throw undeclared checked exceptions
                long count = failures.incrementAndGet();
                if (Long.bitCount(count) == 1) {
                    LOGGER.log(Level.WARNING, "a listener or push sink threw (" + count + " times so far)", failure);
                }
            }
        };
    }
}
