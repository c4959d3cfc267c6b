// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

/** The outcome of a case. */
public sealed interface Outcome {

    /**
     * Returns the line of the report.
     *
     * @return {@code ok}, {@code FAIL} or {@code skip}, the name, and the reason
     */
    String line(String caseName);

    /** All expectations were met. */
    record Passed() implements Outcome {
        @Override
        public String line(String caseName) {
            return "ok " + caseName;
        }
    }

    /**
     * An expectation was not met, or the case is invalid.
     *
     * @param reason the step, and the expected and actual result
     */
    record Failed(String reason) implements Outcome {
        @Override
        public String line(String caseName) {
            return "FAIL " + caseName + ": " + reason;
        }
    }

    /** The case was not run. */
    record Skipped(String reason) implements Outcome {
        @Override
        public String line(String caseName) {
            return "skip " + caseName + ": " + reason;
        }
    }
}
