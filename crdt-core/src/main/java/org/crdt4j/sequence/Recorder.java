// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.jspecify.annotations.Nullable;

/** Holds the step of a {@link History} in which the edits of an object are currently recorded, if any. */
final class Recorder {

    private @Nullable Step step;

    @Nullable
    Step step() {
        return step;
    }

    void recordIn(History history, Runnable edits) {
        Step next = new Step();
        try {
            record(next, edits);
        } finally {
            history.add(next);
        }
    }

    void record(@Nullable Step next, Runnable edits) {
        Step outer = step;
        step = next;
        try {
            edits.run();
        } finally {
            step = outer;
        }
    }
}
