// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.change;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.crdt4j.document.MergeById;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;

/**
 * The bytes that are allocated for a record with a long list, when one item changes. Each is the median of some rounds.
 *
 * @param edit for an update of the whole record, including the application's copy of the list
 * @param read for the next read
 */
record RecordCosts(long edit, long read) {

    private static final int ROUNDS = 41;

    record Task(int id, String title, int ticks) {}

    record Plan(@MergeById("id") List<Task> tasks) {
        Plan ticked(int index) {
            List<Task> copy = new ArrayList<>(tasks);
            Task task = copy.get(index);
            copy.set(index, new Task(task.id, task.title, task.ticks + 1));
            return new Plan(copy);
        }
    }

    static RecordCosts of(int items) {
        try (Replica replica = Replica.builder("plans").open()) {
            ReplicatedDocument plan = replica.document("plan");
            plan.write(new Plan(IntStream.range(0, items)
                    .mapToObj(id -> new Task(id, "Task " + id, 0))
                    .toList()));
            IntConsumer edit = round -> plan.updateOrCreate(Plan.class, it -> it.ticked(round % items));
            return new RecordCosts(median(round -> {}, edit), median(edit, round -> plan.read(Plan.class)));
        }
    }

    private static long median(IntConsumer preparation, IntConsumer measured) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] bytes = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            preparation.accept(round);
            long before = threads.getCurrentThreadAllocatedBytes();
            measured.accept(round);
            bytes[round] = threads.getCurrentThreadAllocatedBytes() - before;
        }
        Arrays.sort(bytes);
        return bytes[ROUNDS / 2];
    }
}
