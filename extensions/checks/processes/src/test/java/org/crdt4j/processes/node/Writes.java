// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.processes.model.Workload;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/** Makes changes, and reports each stage that they reach. Thread-safe. */
final class Writes {

    /** A change that was made in memory. */
    record Pending(String id, CompletableFuture<Void> confirmation) {}

    /** Thrown on purpose at the end of a transaction. */
    private static final class Rollback extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private static final AtomicLong NUMBERS = new AtomicLong();

    private final Node node;
    private final AtomicInteger waiting = new AtomicInteger();

    Writes(Node node) {
        this.node = node;
    }

    /** Returns the id for a new change, and reports it. */
    static String begin(Node node, SpaceName space) {
        String id = node.name + "-" + NUMBERS.incrementAndGet();
        Reports.send(Report.Type.BEGUN, id, space);
        return id;
    }

    /** Makes a change of any workload. Some are rolled back, on purpose or for lack of rights. */
    void random(SpaceName space, RandomGenerator random) {
        String id = begin(node, space);
        Workload<?> workload = Content.randomWorkload(node.isServer(), random);
        boolean rollsBack = random.nextInt(20) == 0;
        try {
            write(space, id, transaction -> {
                Content.JOURNAL.record(transaction, workload, id, random);
                if (rollsBack) {
                    throw new Rollback();
                }
            });
        } catch (Rollback | InsufficientRightsException expected) {
            Reports.send(Report.Type.ROLLED_BACK, id);
        }
    }

    /** Makes a change that is not rolled back. */
    Pending certain(SpaceName space) {
        String id = begin(node, space);
        RandomGenerator random = new Random(node.setup.seed() ^ id.hashCode());
        Workload<?> workload = space == SpaceName.LARGE ? Content.JOURNAL : Content.randomWorkload(false, random);
        return write(space, id, transaction -> Content.JOURNAL.record(transaction, workload, id, random));
    }

    private Pending write(SpaceName name, String id, Consumer<Transaction> change) {
        Space space = name.in(node.spaces());
        CompletableFuture<Void> confirmation = node.confirm(space, id, () -> space.update(change));
        Reports.send(Report.Type.MADE, id);
        waiting.incrementAndGet();
        return new Pending(id, confirmation.whenComplete((done, failure) -> {
            if (failure == null) {
                Reports.send(Report.Type.CONFIRMED, id);
            } else {
                Reports.classify("confirming", failure);
            }
            waiting.decrementAndGet();
        }));
    }

    /** Returns how many confirmations have neither completed nor failed. */
    int waiting() {
        return waiting.get();
    }
}
