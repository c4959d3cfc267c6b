// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.crdt4j.checks.schedules.control.Scenario.pick;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.crdt4j.checks.schedules.control.Scenario.Plan;
import org.crdt4j.checks.schedules.control.Scheduler;
import org.crdt4j.replica.Replica;

/**
 * One thread changes two objects in any way, and two threads read them. The model is the same replica on one thread. The reads must be
 * linearizable over both objects together, so each transaction is seen whole or not at all.
 */
final class Reads {

    private static final int READS = Changes.READS;

    private final Changes changes;
    private final int warmingReads;
    private final boolean isListenedTo;
    private final boolean keepsHandles;

    private record Read(int object, int which, int began, int ended, int least, int most, Object result) {}

    /** The state of one run. */
    private final class Progress {
        final Replica replica = Replicas.open(1);
        final List<Kind<?>.Held> held = new ArrayList<>();
        final List<Read> reads = new CopyOnWriteArrayList<>();
        final AtomicInteger time = new AtomicInteger();
        final AtomicInteger begun = new AtomicInteger();
        final AtomicInteger done = new AtomicInteger();

        void write() {
            for (Consumer<Replica> step : changes.steps) {
                begun.incrementAndGet();
                step.accept(replica);
                done.incrementAndGet();
            }
        }

        void read(int[] choices) {
            for (int choice : choices) {
                int object = choice % 2;
                int began = time.incrementAndGet();
                int least = done.get();
                Object result = (keepsHandles ? held.get(object) : changes.handle(replica, object)).read(choice / 2);
                int most = begun.get();
                reads.add(new Read(object, choice / 2, began, time.incrementAndGet(), least, most, result));
            }
        }
    }

    private Reads(Random random, List<Kind<?>> kinds) {
        changes = new Changes(random, kinds);
        /* around the number of reads after which a value is published */
        warmingReads = pick(random, Replicas.ARE_SMALL ? List.of(0, 1, 2) : List.of(0, 254, 300));
        isListenedTo = random.nextBoolean();
        keepsHandles = random.nextInt(4) > 0;
    }

    static Plan plan(Random random, List<Kind<?>> kinds) {
        Reads reads = new Reads(random, kinds);
        int[] first = random.ints(4, 0, 2 * READS).toArray();
        int[] second = random.ints(4, 0, 2 * READS).toArray();
        return new Plan(
                reads.changes + " warmingReads=" + reads.warmingReads, threads -> reads.run(threads, first, second));
    }

    private void run(Scheduler threads, int[] first, int[] second) {
        Progress progress = new Progress();
        changes.initial.forEach(progress.replica::receive);
        if (isListenedTo) {
            progress.replica.onChange("", change -> {});
        }
        for (int object = 0; object < 2; object++) {
            progress.held.add(changes.handle(progress.replica, object));
            for (int n = 0; n < warmingReads; n++) {
                progress.held.get(object).read(0);
            }
        }
        threads.together(() -> progress.read(first), () -> progress.read(second), progress::write);
        checkOrder(new ArrayList<>(progress.reads), changes.states);
        assertArrayEquals(changes.states.get(changes.steps.size()), changes.stateOf(progress.replica), "at the end");
    }

    /* Each read gets the earliest state that has its result, and that is not before that of a read which had ended. */
    private static void checkOrder(List<Read> reads, List<Object[][]> states) {
        reads.sort(Comparator.comparingInt(Read::began));
        int[] at = new int[reads.size()];
        for (int i = 0; i < at.length; i++) {
            Read read = reads.get(i);
            at[i] = read.least;
            for (int earlier = 0; earlier < i; earlier++) {
                at[i] = reads.get(earlier).ended < read.began ? Math.max(at[i], at[earlier]) : at[i];
            }
            while (at[i] <= read.most && !states.get(at[i])[read.object][read.which].equals(read.result)) {
                at[i]++;
            }
            if (at[i] > read.most) {
                throw new AssertionError("not linearizable: " + read + "; the states are "
                        + states.stream()
                                .map(state -> state[read.object][read.which])
                                .toList() + "; all reads " + reads);
            }
        }
    }
}
