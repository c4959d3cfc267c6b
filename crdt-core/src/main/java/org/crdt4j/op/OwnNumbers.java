// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.error.DuplicateReplicaException;

/** Hands out the numbers of a replica's own operations, and stops as soon as there is evidence that the next one was used already. */
final class OwnNumbers {

    private final Origin<?> self;
    private long highestUsed;

    /* the first operation that was tagged since the delivery was created */
    private long first = Long.MAX_VALUE;
    private HybridTimestamp timeOfFirst = HybridTimestamp.ZERO;

    OwnNumbers(Origin<?> self) {
        this.self = self;
    }

    Dot next() {
        if (highestUsed > self.delivered) {
            throw new IllegalStateException("this replica has made " + new Dot(self.id, highestUsed)
                    + " before it was restarted, or shares its replica ID with another one: replay its operations up to that, or"
                    + " continue under a new replica ID, as OpReplica.restore does");
        }
        return new Dot(self.id, Math.addExact(self.delivered, 1));
    }

    void take(Tagged<?> operation) {
        self.delivered = operation.dot().counter();
        if (self.delivered < first) {
            first = self.delivered;
            timeOfFirst = operation.time();
        }
    }

    void noteUsed(long counter) {
        highestUsed = Math.max(highestUsed, counter);
    }

    /** Refuses a number that a peer knows and this replica does not, and remembers it. */
    void checkKnown(long counter) {
        if (counter > self.delivered) {
            noteUsed(counter);
            throw new DuplicateReplicaException("operation " + new Dot(self.id, counter)
                    + " is known elsewhere but not to its author: two replicas use this"
                    + " replica ID, or it was restored from an old backup; take the next incarnation");
        }
    }

    /** Refuses an operation from before a restart whose number was given out again before it came back. Its time shows that. */
    void checkRepetition(Tagged<?> own) {
        long counter = own.dot().counter();
        int order = own.time().compareTo(timeOfFirst);
        if (counter == first ? order != 0 : counter > first && order <= 0) {
            noteUsed(self.delivered + 1);
            throw ArrivalCheck.namedTwice(own.dot());
        }
    }

    /* A replica never depends on itself, so its entry among the saved dependencies is free to keep the evidence across a restart. */
    VersionVector addedTo(VersionVector dependencies) {
        return highestUsed > self.delivered ? dependencies.with(self.id, highestUsed) : dependencies;
    }
}
