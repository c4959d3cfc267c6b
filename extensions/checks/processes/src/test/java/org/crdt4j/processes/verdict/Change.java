// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.verdict;

import org.crdt4j.processes.model.SpaceName;

/** The stages that one change has reached. */
final class Change {
    /** The time of a stage that was not reached. */
    static final long NEVER = Long.MAX_VALUE;

    final String id;
    final SpaceName space;
    final Author author;
    final long begun;
    boolean isMade;
    boolean isRolledBack;
    long savedOnDevice = NEVER;
    long confirmed = NEVER;

    Change(String id, SpaceName space, Author author, long begun) {
        this.id = id;
        this.space = space;
        this.author = author;
        this.begun = begun;
    }

    boolean isConfirmed() {
        return confirmed != NEVER;
    }

    @Override
    public String toString() {
        return id + " in " + space;
    }
}
