// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.RunningTotals;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.op.OperationLog;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.store.SyncRules;

/** Refuses the deltas of an upload that would wait, or that speak for other writers. Used for one upload, under the replica's lock. */
final class ContentCheck {

    private final ReplicaState state;
    private final Predicate<ReplicaId> mayWrite;
    private final Function<ReplicaId, Long> reached;
    private final UploadDeltas deltas;

    /* the operations that are in effect once the parts checked so far are applied */
    private final Map<ObjectEntry<?, ?, ?>, Delivered> operations = new HashMap<>();

    private record Delivered(long generation, VersionVector operations) {}

    ContentCheck(
            ReplicaState state, Predicate<ReplicaId> mayWrite, Function<ReplicaId, Long> reached, UploadDeltas deltas) {
        this.state = state;
        this.mayWrite = mayWrite;
        this.reached = reached;
        this.deltas = deltas;
    }

    static CrdtException notPermitted(ReplicaId origin) {
        return new DuplicateReplicaException("the sender may not write as replica " + origin);
    }

    static CrdtException missing(ReplicaId origin, long event) {
        return WireInput.corrupt(
                "an upload that needs event " + event + " of replica " + origin + ", which is not here");
    }

    <T extends Crdt<D, C>, D extends Delta<D>, C> void check(
            ObjectEntry<T, D, C> entry, ReplicaId author, Message.Part part) {
        D delta = deltas.deltaOf(entry, part.row(), author, part.last()).value();
        if (entry instanceof DottedEntry<?, ?, ?>) {
            deltas.forEachRemoval(part.row(), this::checkKnown);
        }
        checkContext(entry, entry.contextOf(delta), author, part.last());
        if (delta instanceof OperationLog<?, ?> log) {
            checkOperations(entry, log);
        } else if (delta instanceof RunningTotals<?> totals) {
            checkTotals(totals, entry.content());
        }
    }

    private void checkPermitted(ReplicaId origin) {
        if (!mayWrite.test(origin)) {
            throw notPermitted(origin);
        }
    }

    private void checkKnown(ReplicaId origin, long event) {
        if (event > reached.apply(origin)) {
            checkPermitted(origin);
        }
    }

    /* The clock of the object grows to the context. So an event of another writer must be one of this object: a future one would be ignored when
     * it comes, and that of another object would take its place in the change index. */
    private void checkContext(ObjectEntry<?, ?, ?> entry, CausalContext context, ReplicaId author, long last) {
        for (ReplicaId origin : context.origins()) {
            long event = context.max(origin);
            if (event > (origin.equals(author) ? last : reached.apply(origin))) {
                throw missing(origin, event);
            } else if (event > entry.clock().contiguous(origin)
                    && event > state.received().floor().get(origin)) {
                checkPermitted(origin);
            }
        }
    }

    @SuppressWarnings("unchecked") // the state of an object has the class of its deltas
    private <S> void checkTotals(RunningTotals<S> totals, Object present) {
        totals.raisedBeyond((S) present).forEach(this::checkPermitted);
    }

    private void checkOperations(ObjectEntry<?, ?, ?> entry, OperationLog<?, ?> log) {
        Delivered before = operations.computeIfAbsent(entry, object -> {
            OperationObject<?, ?, ?, ?> live = object.operations().orElseThrow();
            return object.hold(same -> new Delivered(live.generation(), live.delivered()));
        });
        if (log.generation() < before.generation) {
            return; // it has no effect
        } else if (log.generation() > SyncRules.MAX_EVENTS) {
            throw WireInput.corrupt("more deletions than there can be events");
        }
        VersionVector present = log.generation() == before.generation ? before.operations : VersionVector.empty();
        log.base().events().forEach(this::checkKnown);
        log.base().delivered().forEach((origin, number) -> {
            if (number > present.get(origin)) {
                checkPermitted(origin);
            }
        });
        VersionVector delivered = present.join(log.base().delivered());
        for (OperationLog.Logged<?> logged : log.operations()) {
            checkKnown(logged.event().replica(), logged.event().counter());
            delivered = after(delivered, logged.operation());
        }
        operations.put(entry, new Delivered(log.generation(), delivered));
    }

    private VersionVector after(VersionVector delivered, Tagged<?> operation) {
        Dot dot = operation.dot();
        if (delivered.covers(dot)) {
            return delivered;
        }
        checkPermitted(dot.replica());
        if (dot.counter() > delivered.get(dot.replica()) + 1 || !delivered.covers(operation.dependencies())) {
            throw WireInput.corrupt("operation " + dot + " needs operations that are not here");
        }
        return delivered.with(dot.replica(), dot.counter());
    }
}
