// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

/**
 * The sizes up to which an object takes a simple path that costs its whole size. Most tests use small objects, so they run a second time with
 * {@code -Dcrdt4j.thresholds=zero}, where every object takes the path of large ones.
 */
public final class Thresholds {

    private static final boolean ZERO = "zero".equals(System.getProperty("crdt4j.thresholds"));

    private Thresholds() {}

    /** {@return the given size, or 0 if the thresholds are switched off} */
    public static int of(int size) {
        return ZERO ? 0 : size;
    }
}
