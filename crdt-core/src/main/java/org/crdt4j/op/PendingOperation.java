// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.function.ObjLongConsumer;
import org.crdt4j.crdt.Tagged;

/**
 * An operation that has arrived and was not delivered yet.
 *
 * @param <O> the operations
 */
final class PendingOperation<O> {

    final Tagged<O> operation;
    /** The bytes that it counts towards the limit. */
    final int bytes;

    /** The dependencies that were missing when it arrived, except those found to be delivered since; packed into a part of an array. */
    final long[] dependencies;

    final int from;
    final int end;

    PendingOperation(Tagged<O> operation, int bytes, long[] dependencies, int from, int end) {
        this.operation = operation;
        this.bytes = bytes;
        this.dependencies = dependencies;
        this.from = from;
        this.end = end;
    }

    long counter() {
        return operation.dot().counter();
    }

    /* passes on the dependencies that are not known to be delivered */
    void forEachDependency(Origins<O> origins, ObjLongConsumer<Origin<O>> action) {
        for (int at = from; at < end; at = MissingDependencies.after(dependencies, at)) {
            action.accept(
                    origins.at(MissingDependencies.index(dependencies, at)),
                    MissingDependencies.counter(dependencies, at));
        }
    }
}
