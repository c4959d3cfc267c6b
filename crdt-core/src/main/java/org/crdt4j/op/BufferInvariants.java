// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.Objects;
import java.util.Queue;

/**
 * Checks that every pending operation is in exactly one place, and that none waits for an operation that was delivered.
 *
 * @param <O> the operations
 */
final class BufferInvariants<O> {

    private final Origins<O> origins;
    private final Queue<Origin<O>> ready;
    private int found;
    private int nexts;
    private int waiting;
    private long bytes;
    private long readyBytes;

    BufferInvariants(Origins<O> origins, Queue<Origin<O>> ready) {
        this.origins = origins;
        this.ready = ready;
    }

    void check(int pending, long pendingBytes, long bytesThatAreReady) {
        origins.sorted().forEach(this::check);
        for (Origin<O> origin : ready) {
            require(origin.next != null && origin.isReady, origin.id + " has nothing that is ready");
            readyBytes += origin.nextBytes;
        }
        require(pending == found, pending + " operations are pending, but " + found + " are here");
        require(
                nexts == waiting + ready.size(),
                nexts + " operations come next, but " + waiting + " wait for others, and " + ready.size()
                        + " are ready");
        require(pendingBytes == bytes, pendingBytes + " bytes are pending, but " + bytes + " are here");
        require(
                bytesThatAreReady == readyBytes,
                bytesThatAreReady + " bytes are ready, but " + readyBytes + " are here");
    }

    private void check(Origin<O> origin) {
        require(origins.at(origin.index) == origin, origin.id + " is not where it says");
        origin.forEach(arrived -> {
            found++;
            bytes += arrived.bytes;
            long counter = arrived.counter();
            require(counter > origin.delivered, origin.id + ":" + counter + " waits, but it was delivered");
            require(
                    (counter == origin.delivered + 1) == (arrived.operation == origin.next),
                    origin.id + ":" + counter + " does not lie where it is looked for");
            require(
                    origin.find(counter) == arrived.operation,
                    origin.id + ":" + counter + " is not found by its number");
        });
        if (origin.next != null) {
            nexts++;
            require(origin.isReady == !origin.hasMoreDependencies(), origin.id + " is ready, and lacks something");
            require(origin.isReady == (origin.awaited == null), origin.id + " has an inconsistent dependency");
            waiting += origin.awaited == null ? 0 : 1;
            checkWaiting(origin);
        }
    }

    private void checkWaiting(Origin<O> origin) {
        if (origin.awaited != null) {
            Origin<O> awaited = Objects.requireNonNull(origin.awaited);
            boolean isStuck = origins.at(origin.dependencyIndex()) != awaited
                    || awaited.delivered >= origin.dependencyCounter()
                    || !awaited.isAwaitedBy(origin);
            require(!isStuck, origin.id + " would wait forever for " + awaited.id);
        }
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }
}
