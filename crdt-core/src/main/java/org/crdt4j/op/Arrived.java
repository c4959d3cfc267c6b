// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.function.ObjLongConsumer;
import org.crdt4j.crdt.Tagged;

/**
 * An operation that has arrived and was not delivered yet.
 *
 * @param <O> the operations
 */
final class Arrived<O> {

    final Tagged<O> operation;
    /** The bytes that it counts towards the limit. */
    final int bytes;

    /** The dependencies that were missing when it arrived, except those found to be delivered since; packed into a part of an array. */
    final long[] needs;

    final int from;
    final int end;

    Arrived(Tagged<O> operation, int bytes, long[] needs, int from, int end) {
        this.operation = operation;
        this.bytes = bytes;
        this.needs = needs;
        this.from = from;
        this.end = end;
    }

    long counter() {
        return operation.dot().counter();
    }

    /* passes on the dependencies that are not known to be delivered */
    void forEachNeed(Origins<O> origins, ObjLongConsumer<Origin<O>> action) {
        for (int at = from; at < end; at = MissingDependencies.after(needs, at)) {
            action.accept(origins.at(MissingDependencies.index(needs, at)), MissingDependencies.counter(needs, at));
        }
    }
}
