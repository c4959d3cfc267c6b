// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Test;

/** A failover, commit by commit. */
final class FailoverTest {

    @Test
    void spaceThatIsReplacedBeforeTheWriterComesToIt_reportsNoLoss() {
        try (Processes processes = new Processes(new MemoryStore())) {
            Line line = new Line(processes.store).deaf();
            Stepped one = Stepped.open(
                    Spaces.builder("one").store(line.store()).lease(Processes.LONG), role -> Runnable::run);
            Space ann = one.spaces().space("ann");
            Space bob = one.spaces().space("bob");
            Runnable order = () -> {
                ann.counter("n").increment();
                bob.counter("n").increment();
            };
            order.run();
            while (one.wantsToCommit()) {
                one.commit();
            }
            CompletableFuture<Void> confirmed = ann.confirm(order);
            line.holdBefore("append").fail();
            one.commit(); // the next commit has only the first space
            line.holdBefore("append").fail(new FencedException(true));

            while (one.wantsToCommit()) {
                one.commit();
            }

            done(confirmed);
            assertEquals(2, processes.start().space("bob").counter("n").value());
            assertEquals(0, one.spaces().stats().losses());
            one.abandon();
        }
    }
}
