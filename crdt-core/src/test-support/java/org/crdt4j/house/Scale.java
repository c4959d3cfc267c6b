// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.house;

/** How often tests repeat what is random: {@code -Dcrdt4j.scale=10} repeats it ten times as often as a full build. A plain build and the gate have 0.3. */
public final class Scale {

    private static final double SCALE = Double.parseDouble(System.getProperty("crdt4j.scale", "1"));

    private Scale() {}

    /** How often to repeat now what a full build repeats so often; at least once. */
    public static int of(int repetitions) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, Math.round(repetitions * SCALE)));
    }

    /** How large to make now what is so large in a full build; at most ten times as large, as memory has an end. */
    public static int size(int size) {
        return Math.min(of(size), 10 * size);
    }
}
