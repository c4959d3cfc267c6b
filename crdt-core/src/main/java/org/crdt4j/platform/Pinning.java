// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a virtual thread keeps its carrier while it holds a monitor or waits for one. It does so up to JDK 23, and on JDK 24 and 25
 * with {@code -XX:LockingMode=1}. See "Virtual threads" in docs/internals/threads.md.
 */
public final class Pinning {

    private static final String VERSION = System.getProperty("java.specification.version", "");

    /* The library is compiled for JDK 17, which has no Thread.isVirtual. This is null on a JDK that never pins. */
    private static final @Nullable Class<?> VIRTUAL_THREAD = VERSION.matches("19|2[0-5]") ? virtualThreadClass() : null;

    /* Reading the options loads many classes, so that is left to the first virtual thread. */
    private static volatile @Nullable Boolean isPinning;

    private Pinning() {}

    /** Returns false if this version of the JDK never pins, whatever its options are. */
    static boolean isPossible() {
        return VIRTUAL_THREAD != null;
    }

    /** Returns whether the current thread is virtual, and a monitor would pin it. */
    public static boolean affectsCurrentThread() {
        return isPossible() && Thread.currentThread().getClass() == VIRTUAL_THREAD && isPinning();
    }

    private static boolean isPinning() {
        Boolean known = isPinning;
        if (known == null) {
            known = Integer.parseInt(VERSION) < 24 || options().contains("-XX:LockingMode=1");
            isPinning = known;
        }
        return known;
    }

    private static List<?> options() {
        try {
            Object runtime = Class.forName("java.lang.management.ManagementFactory")
                    .getMethod("getRuntimeMXBean")
                    .invoke(null);
            return (List<?>) Class.forName("java.lang.management.RuntimeMXBean")
                    .getMethod("getInputArguments")
                    .invoke(runtime);
        } catch (ReflectiveOperationException | LinkageError withoutManagement) {
            return List.of();
        }
    }

    private static @Nullable Class<?> virtualThreadClass() {
        try {
            return Class.forName("java.lang.VirtualThread", false, null); // initializing it would start a scheduler
        } catch (ClassNotFoundException absent) {
            return null;
        }
    }

    /** Returns the name of the carrier of the current virtual thread. Only the thread's description has it. */
    static String currentCarrier() {
        String description = Thread.currentThread().toString();
        return description.substring(description.lastIndexOf('@') + 1);
    }

    /** Starts a virtual thread that does nothing. It stays alive until a carrier is free. Returns null if reflection is not allowed. */
    static @Nullable Thread startProbe() {
        Runnable nothing = () -> {};
        try {
            return (Thread)
                    Thread.class.getMethod("startVirtualThread", Runnable.class).invoke(null, nothing);
        } catch (ReflectiveOperationException refused) {
            return null;
        }
    }
}
