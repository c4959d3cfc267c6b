// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

/**
 * The extent of the measurement of one benchmark at one size.
 *
 * @param forks JVMs, one after the other; 0 means this one
 * @param warmups warm-up iterations, which are not counted
 * @param iterations measured iterations
 * @param millis the length of an iteration in milliseconds, at least one invocation
 * @param heapMiB heap of a JVM, touched beforehand
 */
record Effort(int forks, int warmups, int iterations, int millis, int heapMiB) {

    /** The time to start a JVM with JMH, in seconds. */
    private static final double START = 0.8;
    /** The time to touch a GiB of heap, in seconds. */
    private static final double TOUCH = 0.1;

    /** Once, in this process. */
    static final Effort SMOKE = new Effort(0, 0, 1, 5, 0);

    Effort withHeap(int newHeapMiB) {
        return forks == 0 ? this : new Effort(forks, warmups, iterations, millis, newHeapMiB);
    }

    Effort withWarmupTimes(int factor) {
        return new Effort(forks, factor * warmups, iterations, millis, heapMiB);
    }

    /** Returns the estimated time for short invocations, without the preparation of the data. */
    double seconds() {
        return Math.max(1, forks) * (warmups + iterations) * millis / 1000.0
                + forks * (START + TOUCH * heapMiB / 1024.0);
    }
}
