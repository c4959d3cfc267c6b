// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.verdict;

/** A span of {@link System#nanoTime}, or of times that tests make up. */
public record Period(long start, long end) {

    /** Returns the period from a start until now. */
    public static Period since(long start) {
        return new Period(start, System.nanoTime());
    }

    /** Returns the period of something that may still happen at any time, such as a call without an answer. */
    public static Period openEnded(long start) {
        return new Period(start, Long.MAX_VALUE);
    }

    boolean overlaps(long from, long to) {
        return from <= end && to >= start;
    }
}
