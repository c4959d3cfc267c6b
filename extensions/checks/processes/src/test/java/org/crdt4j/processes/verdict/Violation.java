// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.verdict;

import org.crdt4j.processes.messages.Promise;

/** A promise that was broken, unless a fault excuses it. */
public record Violation(Promise promise, String description, Period period) {

    @Override
    public String toString() {
        return promise + ": " + description;
    }
}
