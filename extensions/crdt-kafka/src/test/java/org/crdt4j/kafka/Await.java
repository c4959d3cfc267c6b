// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.ref.WeakReference;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions, with a limit that no machine reaches unless something is wrong. */
final class Await {

    private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private Await() {}

    static void until(BooleanSupplier condition) {
        long end = System.nanoTime() + LIMIT_NANOS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("not within two minutes");
            }
            leaveProcessorToBroker();
        }
    }

    static <T> void equal(T wanted, Supplier<? extends T> present) {
        long end = System.nanoTime() + LIMIT_NANOS;
        T last = present.get();
        while (!Objects.equals(wanted, last) && System.nanoTime() < end) {
            leaveProcessorToBroker();
            last = present.get();
        }
        assertEquals(wanted, last);
    }

    static void collected(WeakReference<?> reference) {
        until(() -> {
            System.gc();
            return reference.refersTo(null);
        });
    }

    /* it runs in this process */
    private static void leaveProcessorToBroker() {
        try {
            boolean _ = new CountDownLatch(1).await(2, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interruption) {
            throw new AssertionError(interruption);
        }
    }
}
