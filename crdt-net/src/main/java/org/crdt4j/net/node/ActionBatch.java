// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The actions of one step of the engine, and how many of them have been performed. One thread at a time uses it. */
final class ActionBatch {
    List<Action> actions = List.of();
    int performed;
    private @Nullable ActionBatch next;

    /** The batches that a shortage of heap has interrupted, in any order. Adding one needs no heap. Thread-safe. */
    static final class Postponed {
        private @Nullable ActionBatch first;

        synchronized void add(ActionBatch batch) {
            batch.next = first;
            first = batch;
        }

        synchronized @Nullable ActionBatch poll() {
            ActionBatch batch = first;
            if (batch != null) {
                first = batch.next;
            }
            return batch;
        }
    }
}
