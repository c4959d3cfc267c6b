// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A law does not hold. The message names the law, and contains the history and how to replay it. */
public final class LawViolation extends AssertionError {

    private static final long serialVersionUID = 1L;

    /** The name of the law. */
    private final String law;

    /** The violated claim with the expected and the actual result, without the history. */
    private final String finding;

    /**
     * Creates a violation without its history, which {@link Laws} adds.
     *
     * @param law the name of the law
     * @param claim what should hold
     * @param expected the result that the law requires
     * @param actual the actual result
     */
    public LawViolation(String law, String claim, @Nullable Object expected, @Nullable Object actual) {
        this(law, law + ": " + claim + "\n  expected  " + expected + "\n  actual    " + actual, null);
    }

    private LawViolation(String law, String finding, @Nullable Throwable cause) {
        super(finding, cause);
        this.law = law;
        this.finding = finding;
    }

    static LawViolation thrown(Throwable cause) {
        return new LawViolation("NoSurprises", "NoSurprises: no operation fails\n  actual    " + cause, cause);
    }

    LawViolation in(String type, Schedule schedule, int originalLength, List<String> transcript) {
        String scene = "history of " + schedule.replicas() + " replicas, " + transcript.size() + " steps, reduced from "
                + originalLength;
        return in(type, schedule.seed(), "Laws.of(subject)", scene, transcript);
    }

    LawViolation in(String type, long seed, String laws, String scene, List<String> transcript) {
        StringBuilder text = new StringBuilder("law broken by ").append(type).append('\n');
        text.append(finding).append('\n');
        text.append("  seed      ").append(seed).append("; replay with ").append(laws);
        text.append(".check(").append(seed).append("L)\n  ").append(scene).append(':');
        for (String line : transcript) {
            text.append("\n    ").append(line);
        }
        LawViolation placed = new LawViolation(law, text.toString(), getCause());
        placed.setStackTrace(getStackTrace());
        return placed;
    }

    /** Returns the law that does not hold. */
    public String law() {
        return law;
    }
}
