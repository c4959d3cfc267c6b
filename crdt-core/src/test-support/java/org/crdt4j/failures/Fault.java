// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.failures;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** One failure of the application's code. It happens in the thread that has armed it, so a seed always gives the same history. */
final class Fault {

    /** Where the application's code runs. */
    enum Site {
        FUNCTION,
        EQUALITY,
        SERIALIZER,
        LISTENER
    }

    private static final ThreadLocal<Fault> ARMED = new ThreadLocal<>();
    private static final List<Function<String, Throwable>> KINDS = List.of(
            UnsupportedOperationException::new,
            IOException::new,
            InterruptedException::new,
            Throwable::new,
            AssertionError::new,
            NoClassDefFoundError::new,
            StackOverflowError::new,
            OutOfMemoryError::new);

    final Site site;
    final Throwable thrown;
    private final int call;
    private int calls;

    Fault(Random random) {
        site = Site.values()[random.nextInt(Site.values().length)];
        thrown = KINDS.get(random.nextInt(KINDS.size())).apply("on purpose");
        call = 1 + random.nextInt(1 + random.nextInt(site == Site.EQUALITY ? 20 : site == Site.SERIALIZER ? 8 : 3));
    }

    /** Throws any exception without declaring it, as Kotlin does. */
    @SuppressWarnings("unchecked")
    private static <X extends Throwable> void raise(Throwable thrown) throws X {
        throw (X) thrown;
    }

    static void pass(Site site) {
        Fault fault = ARMED.get();
        if (fault != null && fault.site == site && ++fault.calls == fault.call) {
            raise(fault.thrown);
        }
    }

    /** Runs a call with this fault, and returns what it has thrown, or null. */
    Throwable during(Runnable code) {
        ARMED.set(this);
        try {
            code.run();
            return null;
        } catch (Throwable failure) {
            return failure;
        } finally {
            ARMED.remove();
        }
    }

    boolean hasHappened() {
        return calls >= call;
    }

    /** Whether the fault may interrupt the library at a point from which it cannot go on. */
    boolean mayStopTheReplica() {
        return site != Site.LISTENER && (site != Site.FUNCTION || thrown instanceof OutOfMemoryError);
    }

    @Override
    public String toString() {
        return thrown.getClass().getSimpleName() + " in call " + call + " of " + site;
    }
}
