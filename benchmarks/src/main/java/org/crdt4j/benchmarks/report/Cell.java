// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names one figure. A template writes it as {@code MEASURE CONTENDER SIZE}, where the contender defaults to {@code OURS} and the size to 0.
 *
 * @param measure the class and method of a JMH benchmark, or a name without a dot that a probe gives to its figure
 * @param contender the library, or {@code FLOOR} for plain Java
 * @param size the number of elements or threads, or 0 if the measure has none
 */
public record Cell(String measure, String contender, int size) {

    /** The contender that is this library. */
    public static final String OURS = "OURS";

    /** The contender that does the same work in plain Java, without replication. */
    public static final String FLOOR = "FLOOR";

    /** Follows the name of a JMH benchmark to mean the bytes that it allocates. */
    public static final String ALLOCATED = ":allocated";

    private static final Pattern TEXT = Pattern.compile("(\\S+[-.]\\S+)(?: ([A-Za-z].*?))?(?: (\\d+))?");

    /** Reads the notation of the templates. */
    public static Cell parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not the name of a figure: " + text);
        }
        return new Cell(
                parts.group(1),
                Objects.requireNonNullElse(parts.group(2), OURS),
                Integer.parseInt(Objects.requireNonNullElse(parts.group(3), "0")));
    }

    /** Returns the cell of another contender in the same row. */
    public Cell of(String other) {
        return new Cell(measure, other, size);
    }

    /** Returns the cell of the bytes that this JMH benchmark allocates. */
    public Cell allocation() {
        return new Cell(measure + ALLOCATED, contender, size);
    }

    /** Returns whether this is the time of a JMH benchmark. */
    public boolean isBenchmark() {
        return measure.contains(".") && !measure.endsWith(ALLOCATED);
    }

    @Override
    public String toString() {
        return measure + " " + contender + (size == 0 ? "" : " " + size);
    }
}
