// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets virtual threads wait without a carrier before a monitor that would {@linkplain Pinning pin} them. One of them at a time passes a gate,
 * and all gates together leave one carrier free. So code under the monitor can wait for another virtual thread, as a logger does.
 *
 * <p>A gate guards no data, and all other threads pass it at once. It can be deleted when the JDKs that pin are no longer supported.
 */
public final class CarrierGate {

    /* After this time a thread loses its place to one that needs another monitor, since it may be waiting for that thread. */
    private static final long PATIENCE_NANOS = 1_000_000_000;

    /* A thread that stays for longer would hardly ever leave its place free between two updates. */
    private static final long LONG_STAY_NANOS = 100_000;

    /* The holder usually leaves sooner than a thread could be parked. */
    private static final int SPINS = 500;

    private volatile @Nullable Pass latest;

    /* null until a virtual thread has to wait */
    private volatile @Nullable VirtualWaiters waiters;

    /** One stay of a thread behind a gate. A single write ends it, so even a stack overflow leaves no gate closed. */
    public static final class Pass {
        private final long since = System.nanoTime();
        private volatile boolean isOver;

        /* the length of the stay if others were waiting for a place at its end, otherwise 0 */
        private long contendedNanos;

        private Pass() {}
    }

    /** What all gates share. The first virtual thread creates it, when the number of carriers is settled. */
    private static final class Places {
        static final int CARRIERS = Integer.getInteger(
                "jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors());
        static final AtomicReferenceArray<@Nullable Pass> ALL = new AtomicReferenceArray<>(Math.max(1, CARRIERS - 1));
        static final VirtualWaiters WAITERS = new VirtualWaiters();
        static final ThreadLocal<@Nullable Pass> OWN = new ThreadLocal<>();

        private Places() {}

        static boolean take(Pass pass) {
            for (int index = 0; index < ALL.length(); index++) {
                Pass holder = ALL.get(index);
                if (isAvailable(holder, pass.since) && ALL.compareAndSet(index, holder, pass)) {
                    return true;
                }
            }
            return false;
        }

        static void letOthersFirst(long nanos) {
            WAITERS.awaitUninterruptibly(waited -> waited >= nanos || !WAITERS.hasEarlier());
        }

        static boolean isAnyAvailable() {
            long now = System.nanoTime();
            for (int index = 0; index < ALL.length(); index++) {
                if (isAvailable(ALL.get(index), now)) {
                    return true;
                }
            }
            return false;
        }

        private static boolean isAvailable(@Nullable Pass holder, long now) {
            return holder == null || holder.isOver || now - holder.since > PATIENCE_NANOS;
        }
    }

    /** Waits until the current thread may take the monitor, and returns the argument for {@link #leave}. An interruption stays set. */
    public @Nullable Pass enter() {
        return Pinning.affectsCurrentThread() ? admit() : null;
    }

    /** Runs a step that takes another monitor, whose holder may wait for a replica. The thread counts as one behind a gate. */
    public static <R> R call(Supplier<R> step) {
        if (!Pinning.affectsCurrentThread()) {
            return step.get();
        }
        CarrierGate gate = new CarrierGate();
        Pass pass = gate.enter();
        try {
            return step.get();
        } finally {
            gate.leave(pass);
        }
    }

    /** Like {@link #call}, for a step without a result. */
    public static void run(Runnable step) {
        boolean unused = call(() -> {
            step.run();
            return true;
        });
    }

    /* A waiting thread holds neither the gate nor a place, since it may find no carrier to give them back. */
    private @Nullable Pass admit() {
        Pass previous = Places.OWN.get();
        if (!isOver(previous)) {
            return null; // this thread is behind a gate, so it is pinned and counted already
        } else if (previous != null && previous.contendedNanos > LONG_STAY_NANOS) {
            Places.letOthersFirst(Math.min(previous.contendedNanos, PATIENCE_NANOS));
        }
        while (true) {
            if (!isOpenSoon()) {
                waiters().awaitUninterruptibly(waited -> isOver(latest));
            }
            Pass pass = new Pass();
            if (tryToPass(pass)) {
                return pass;
            } else if (!Places.isAnyAvailable()) {
                Places.WAITERS.awaitUninterruptibly(waited -> Places.isAnyAvailable());
            }
        }
    }

    private synchronized boolean tryToPass(Pass pass) {
        boolean hasPassed = false;
        try {
            Places.OWN.set(pass);
            hasPassed = isOver(latest) && Places.take(pass);
            if (hasPassed) {
                latest = pass;
            }
            return hasPassed;
        } finally {
            if (!hasPassed) {
                pass.isOver = true;
            }
        }
    }

    private boolean isOpenSoon() {
        for (int spin = 0; spin < SPINS; spin++) {
            if (isOver(latest)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOver(@Nullable Pass pass) {
        return pass == null || pass.isOver;
    }

    private synchronized VirtualWaiters waiters() {
        if (waiters == null) {
            waiters = new VirtualWaiters();
        }
        return waiters;
    }

    /** Must follow each {@link #enter}, when the monitor is released. */
    public void leave(@Nullable Pass pass) {
        if (pass != null) {
            pass.isOver = true;
            VirtualWaiters waiting = waiters;
            if (waiting != null) {
                waiting.wakeFirst();
            }
            if (Places.WAITERS.hasEarlier()) {
                pass.contendedNanos = System.nanoTime() - pass.since;
                Places.WAITERS.wakeFirst();
            }
        }
    }
}
