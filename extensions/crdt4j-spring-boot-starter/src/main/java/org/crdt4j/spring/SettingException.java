// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.io.UncheckedIOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Ends the start because of a setting. The message has the problem and the remedy, since a test context does not analyze failures. */
final class SettingException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    /** Both texts are sentences without the last full stop, and both name a property. */
    SettingException(String problem, String remedy, @Nullable Throwable cause) {
        super(problem + ". " + remedy + ".", cause);
        this.problem = problem;
        this.remedy = remedy;
    }

    /** Returns the result of a step that uses one property, and names that property if the library refuses its value. */
    static <T> T using(String property, String remedy, Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException | IllegalStateException | UncheckedIOException refusal) {
            throw of(property, remedy, refusal);
        }
    }

    static SettingException of(String property, String remedy, RuntimeException refusal) {
        return new SettingException(
                "The value of " + property + " cannot be used: " + refusal.getMessage(), remedy, refusal);
    }

    /** Returns a refusal of a property below {@code crdt4j.node}. It has no cause, since the message of that would have the value. */
    static SettingException withoutValue(String problem, String remedy) {
        return new SettingException(problem + ". The value is not shown, since it may be a secret", remedy, null);
    }

    FailureAnalysis analysis() {
        return new FailureAnalysis(problem + ".", remedy + ".", this);
    }
}
