// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.error;

/** Thrown for well-formed data that exceeds a limit: a length, a count, a depth, a time too far in the future. */
public final class LimitExceededException extends CrdtException {

    private static final long serialVersionUID = 1L;

    private final boolean aboutClocks;

    /**
     * Creates the exception.
     *
     * @param message what was refused and what to do about it
     */
    public LimitExceededException(String message) {
        this(message, false);
    }

    private LimitExceededException(String message, boolean aboutClocks) {
        super(message);
        this.aboutClocks = aboutClocks;
    }

    /**
     * Creates the exception for a time that is too far in the future.
     *
     * @param message what was refused and what to do about it
     */
    public static LimitExceededException ofClocks(String message) {
        return new LimitExceededException(message, true);
    }

    /**
     * Returns whether the limit is that for times in the future. The clock of one of the two replicas is then wrong, not the data.
     *
     * @return true for times in the future, false for all other limits
     */
    public boolean isAboutClocks() {
        return aboutClocks;
    }
}
