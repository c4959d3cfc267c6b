// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Transaction;
import org.junit.jupiter.api.Test;

/** Each workload accepts its own changes, and notices half of a transaction. */
final class ContentTest {
    private static final long SEED = 1;

    @Test
    void changeThatIsNotInTheJournal_isNoticedByItsWorkload() {
        Random random = new Random(SEED);
        for (Workload<?> workload : Content.WORKLOADS) {
            try (Replica replica = Replica.builder("alone").open()) {
                for (int number = 0; number < 30; number++) {
                    String id = "change-" + number;
                    attempt(replica, transaction -> Content.JOURNAL.record(transaction, workload, id, random));
                }
                assertEquals(List.of(), Content.of(replica).problems(), "seed " + SEED);

                for (int number = 0; number < 10; number++) {
                    String id = "unrecorded-" + number;
                    attempt(replica, transaction -> workload.change(transaction, id, random));
                }
                List<String> problems = Content.of(replica).problems();
                assertEquals(1, problems.size(), "seed " + SEED + ", " + workload.name());
                assertTrue(problems.get(0).startsWith("the " + workload.name()), problems::toString);
            }
        }
    }

    private static void attempt(Replica replica, Consumer<Transaction> change) {
        try {
            replica.update(change);
        } catch (InsufficientRightsException soldOut) {
            // The transaction has changed nothing.
        }
    }
}
