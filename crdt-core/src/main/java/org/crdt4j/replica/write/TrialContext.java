// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.write;

import java.util.function.Consumer;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.internal.CallSize;

/**
 * The context of the empty object on which an update is tried. It knows the registered classes, so that a record gets its real form.
 *
 * @param events supplies the dots and times
 * @param declaredChanges what the codec declares
 * @param admission checks each value that a mutator is given
 * @param size refuses values that are too large together
 */
record TrialContext(ReplicaContext events, DeclaredChanges declaredChanges, Consumer<Object> admission, CallSize size)
        implements ReplicaContext {

    TrialContext(ReplicaContext events, DeclaredChanges declaredChanges, Consumer<Object> admission) {
        this(events, declaredChanges, admission, new CallSize());
    }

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
    public void admitText(CharSequence text) {
        CallSize.check(text);
    }

    @Override
    public void admit(Object value) {
        admission.accept(value);
        size.add(CallSize.bytesOf(value));
    }
}
