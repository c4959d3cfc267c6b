// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The answer of an {@link UploadRule}. Immutable. */
public final class Verdict {

    private static final Verdict ACCEPTED = new Verdict(null);

    private final @Nullable String reason;

    private Verdict(@Nullable String reason) {
        this.reason = reason;
    }

    /** {@return the verdict that lets the server store a change} */
    public static Verdict accept() {
        return ACCEPTED;
    }

    /**
     * Returns a verdict that refuses a change permanently. To have the client try again later, throw an exception instead.
     *
     * @param reason the message of the {@link SyncReason} that the client gets; only its first 1,000 characters are sent
     */
    public static Verdict refuse(String reason) {
        return new Verdict(Objects.requireNonNull(reason, "reason"));
    }

    /** {@return why the change is refused; empty if it is accepted} */
    public Optional<String> refusal() {
        return Optional.ofNullable(reason);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Verdict verdict && Objects.equals(reason, verdict.reason);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(reason);
    }

    @Override
    public String toString() {
        return reason == null ? "accepted" : "refused: " + reason;
    }
}
