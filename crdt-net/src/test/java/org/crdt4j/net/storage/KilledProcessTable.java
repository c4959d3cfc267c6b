// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.replica.ReplicatedTable;

/**
 * The table of one thread of a {@link KilledProcess}, and its model. Each record takes three steps: it is created, gets a vote, and is then
 * renamed or deleted. So the content differs from one round to the next.
 */
enum KilledProcessTable {
    /** Each round is one call of a record's handle. */
    SINGLE_WRITES(1),

    /** Each round is a transaction that changes two records. */
    TRANSACTIONS(4);

    record Task(
            long id, String title, @MergeAs(Kind.COUNTER) int votes) {}

    private final int stepsOfARound;

    KilledProcessTable(int stepsOfARound) {
        this.stepsOfARound = stepsOfARound;
    }

    ReplicatedTable<Long, Task> in(ReplicaObjects objects) {
        return objects.table(name(), Long.class, Task.class);
    }

    /** Makes the changes of a round, whose numbers begin at 0. */
    void write(Replica replica, long round) {
        if (stepsOfARound == 1) {
            takeStep(replica, round);
        } else {
            replica.update(transaction -> {
                for (long step = round * stepsOfARound; step < (round + 1) * stepsOfARound; step++) {
                    takeStep(transaction, step);
                }
            });
        }
    }

    private void takeStep(ReplicaObjects objects, long step) {
        long id = step / 3;
        ReplicatedRecord<Task> record = in(objects).at(id);
        if (step % 3 == 0) {
            record.create(new Task(id, "new", 1));
        } else if (step % 3 == 1) {
            record.update(task -> new Task(id, task.title(), task.votes() + 1));
        } else if (id % 2 == 0) {
            record.update(task -> new Task(id, "done", task.votes()));
        } else {
            record.delete();
        }
    }

    /** Returns the records after a number of rounds. */
    Map<Long, Task> after(long rounds) {
        long steps = rounds * stepsOfARound;
        long unfinished = steps / 3;
        Map<Long, Task> records = new TreeMap<>();
        for (long id = 0; id < unfinished; id += 2) {
            records.put(id, new Task(id, "done", 2));
        }
        if (steps % 3 > 0) {
            records.put(unfinished, new Task(unfinished, "new", (int) (steps % 3)));
        }
        return records;
    }
}
