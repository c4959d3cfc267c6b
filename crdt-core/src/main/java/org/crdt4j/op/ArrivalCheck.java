// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.op.CausalDelivery.Limits;

/**
 * Checks an arriving operation before anything is changed: whether it is known and valid, whether there is room for it, and which
 * dependencies are missing.
 *
 * @param <O> the operations
 */
final class ArrivalCheck<O> {

    private final Origin<O> self;
    private final OwnNumbers own;
    private final Origins<O> origins;
    private final Buffer<O> buffer;
    private final Limits limits;

    /** The missing dependencies of the operation that was checked last. */
    final MissingDependencies<O> missing = new MissingDependencies<>();

    ArrivalCheck(Origin<O> self, OwnNumbers own, Origins<O> origins, Buffer<O> buffer, Limits limits) {
        this.self = self;
        this.own = own;
        this.origins = origins;
        this.buffer = buffer;
        this.limits = limits;
    }

    /* returns whether the operation was delivered or is pending */
    boolean isKnown(Origin<O> origin, Tagged<O> operation) {
        Dot dot = operation.dot();
        if (dot.counter() <= origin.delivered) {
            return true;
        }
        Tagged<O> other = origin.find(dot.counter());
        if (other == null) {
            return false;
        }
        if (!other.time().equals(operation.time()) || !other.dependencies().equals(operation.dependencies())) {
            throw namedTwice(dot);
        }
        return true;
    }

    /* refuses an operation that is invalid or too far ahead, and collects its missing dependencies */
    void check(Origin<O> origin, Tagged<O> operation, boolean fromStorage) {
        Dot dot = operation.dot();
        if (!fromStorage && origin == self) {
            own.checkKnown(dot.counter());
        }
        checkAhead(dot, origin, dot.counter());
        missing.clear();
        buffer.countLookup();
        operation.dependencies().forEach((id, counter) -> checkDependency(dot, id, counter, fromStorage));
    }

    private void checkDependency(Dot dot, ReplicaId id, long counter, boolean fromStorage) {
        if (id.equals(dot.replica())) {
            throw new CorruptDataException(dot + " depends on " + id + ":" + counter + ", of its own author");
        }
        Origin<O> origin = addIfMissing(id, counter);
        if (!fromStorage && origin == self) {
            own.checkKnown(counter);
        }
        checkAhead(dot, origin, counter);
    }

    private Origin<O> addIfMissing(ReplicaId id, long counter) {
        Origin<O> origin = origins.get(id);
        buffer.countLookup();
        if (counter > origin.delivered) {
            missing.add(origin, counter);
        }
        return origin;
    }

    /* collects the missing dependencies of an operation that was accepted before */
    void collectMissing(Tagged<O> operation) {
        missing.clear();
        operation.dependencies().forEach(this::addIfMissing);
    }

    private void checkAhead(Dot dot, Origin<O> origin, long counter) {
        long ahead = counter - origin.delivered;
        if (ahead > limits.maxAhead()) {
            throw new LimitExceededException(dot + " needs " + origin.id + ":" + counter + ", which is " + ahead
                    + " ahead of what was delivered, more than the limit of " + limits.maxAhead()
                    + "; resend it later");
        }
    }

    /* refuses a checked operation if it would have to wait and there is no room */
    void checkRoom(Origin<O> origin, Dot dot, int bytes) {
        if (missing.size() > 0 || origin.delivered < dot.counter() - 1) {
            buffer.checkRoom(dot, bytes, limits);
        }
    }

    static DuplicateReplicaException namedTwice(Dot dot) {
        return new DuplicateReplicaException(
                "two operations are named " + dot
                        + ": two replicas use one replica ID, or one was restored from an old backup; it needs its next incarnation");
    }
}
