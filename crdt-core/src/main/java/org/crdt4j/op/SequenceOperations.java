// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import org.crdt4j.annotation.CheckReturnValue;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.KernelCrdt;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.sequence.OrderedCrdt;
import org.crdt4j.sequence.SequenceOperation;
import org.crdt4j.sequence.SequenceStore;

/**
 * Base class of the operation-based texts and lists.
 *
 * @param <T> the live objects of the kernel
 * @param <C> the change reports
 */
public abstract sealed class SequenceOperations<T extends Crdt<Causal<SequenceStore>, C>, C>
        extends KernelCrdt<T, Causal<SequenceStore>, C, SequenceOperation> permits OpText, OpSequence {

    SequenceOperations(CrdtType<T, Causal<SequenceStore>, C> type) {
        super(type);
    }

    /** Prepares to remove everything that this replica has seen. Concurrent insertions stay, at the beginning. */
    @CheckReturnValue
    public final SequenceOperation clear() {
        return preparation().note(new SequenceOperation.Clear(seen()));
    }

    /** Returns whether an element has lost its place to a compaction since the last call. */
    final boolean takeDisplaced() {
        return kernel() instanceof OrderedCrdt<?> ordered && ordered.takeDisplaced();
    }

    @Override
    protected final Causal<SequenceStore> delta(Tagged<SequenceOperation> operation) {
        return operation
                .operation()
                .delta(
                        operation.dot(),
                        latest(SequenceOperation.author(operation.dot().replica())));
    }
}
