// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two restores of one version, of which the first has not been stored when the second begins. */
final class ConcurrentRestoresTest {

    private static final String NAME = "plan";

    private volatile Instant now = Instant.EPOCH;
    private final Processes processes = new Processes(new MemoryStore(() -> now, new Random(1)));
    private final Running first = processes.start(SpacesBuilder::keepHistory);
    private final Running second = processes.start();

    @BeforeEach
    void writeTwoVersions() {
        Space space = first.space(NAME);
        space.text("title").append("Open a shop");
        space.counter("budget").increment(5);
        space.history().label("approved");
        stored(space, () -> {
            space.text("title").delete(0, 7);
            space.counter("budget").increment(3);
        });
    }

    @AfterEach
    void close() {
        processes.close();
    }

    private static void restore(Running process) {
        SpaceHistory history = process.space(NAME).history();
        history.restore(history.at("approved"));
    }

    private static CompletableFuture<Void> beginRestore(Running process) {
        return CompletableFuture.runAsync(() -> restore(process), task -> new Thread(task).start());
    }

    private void assertStored(String title) {
        PastSpace latest = second.space(NAME).history().latest();
        assertEquals(
                List.of(title, 5L),
                List.of(
                        latest.text("title").toString(),
                        latest.counter("budget").value()));
    }

    @Test
    void secondWaitsForTheFirst_andOtherEditsDoNot() {
        Line.Held commit = first.line().holdCommitOfChanges();
        CompletableFuture<Void> earlier = beginRestore(first);
        commit.awaitArrival();
        int leases = second.line().calls("lease");
        CompletableFuture<Void> later = beginRestore(second);
        Line.until(() -> later.isDone() || second.line().calls("lease") > leases);
        stored(second.space(NAME), () -> second.space(NAME).text("title").append("!"));
        assertFalse(later.isDone());
        commit.resume();
        done(CompletableFuture.allOf(earlier, later));

        assertStored("Open a shop");
    }

    @Test
    void restoreThatHasTimedOut_keepsItsTurnUntilItIsStored() {
        Running impatient = processes.start(builder -> builder.patience(Duration.ofMillis(200)));
        Running other = processes.start(builder -> builder.patience(Duration.ofMillis(200)));
        Line.Held commit = impatient.line().holdCommitOfChanges();
        assertThrows(StoreException.class, () -> restore(impatient));
        assertThrows(StoreException.class, () -> restore(other));
        commit.resume();
        restore(second);

        assertStored("Open a shop");
    }

    @Test
    void processThatStallsInItsTurn_losesItWithItsLease() {
        Line.Held commit = first.line().holdCommitOfChanges();
        CompletableFuture<Void> stalled = beginRestore(first);
        commit.awaitArrival();
        now = now.plus(Duration.ofDays(2));
        restore(second);
        commit.resume();
        Line.until(stalled::isCompletedExceptionally);

        assertStored("Open a shop");
    }

    @Test
    void refusedRestore_endsItsTurn() {
        Space space = first.space(NAME);
        space.<String>growOnlySet("seen").add("x");
        assertThrows(UnsupportedOperationException.class, () -> restore(first));

        SpaceHistory history = second.space(NAME).history();
        history.restore(history.at("approved"), name -> !name.equals("seen"));
        assertStored("Open a shop");
    }
}
