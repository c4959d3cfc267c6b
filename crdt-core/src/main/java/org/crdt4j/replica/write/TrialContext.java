// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.write;

import java.util.function.Consumer;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.hooks.DeclaredChanges;

/**
 * The context of the empty object on which an update is tried. It knows the registered classes, so that a record gets its real form.
 *
 * @param events supplies the dots and times
 * @param declaredChanges what the codec declares
 * @param admission checks each value that a mutator is given
 */
record TrialContext(ReplicaContext events, DeclaredChanges declaredChanges, Consumer<Object> admission)
        implements ReplicaContext {

    @Override
    public ReplicaId replica() {
        return events.replica();
    }

    @Override
    public MutableCausalContext context() {
        return events.context();
    }

    @Override
    public HybridTimestamp nextTimestamp(HybridTimestamp seen) {
        return events.nextTimestamp(seen);
    }

    @Override
    public void admit(Object value) {
        admission.accept(value);
    }
}
