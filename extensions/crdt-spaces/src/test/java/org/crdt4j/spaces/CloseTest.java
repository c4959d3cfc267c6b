// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What closing finds out, and what it waits for. */
final class CloseTest {

    private final MemoryStore database = new MemoryStore();
    private final Processes processes = new Processes(database);

    @AfterEach
    void close() {
        processes.close();
    }

    private static void add(Space space, String item) {
        stored(space, () -> space.<String>set("items").add(item));
    }

    private Store failOverAndLoseACommit(Running process) {
        add(process.space("ann"), "old");
        Store standby = Devices.backup(database);
        add(process.space("ann"), "lost");
        process.line().failOverTo(standby);
        return standby;
    }

    @Test
    void afterAFailover_storesTheLostCommitsAgain() {
        Running one = processes.start();
        Store standby = failOverAndLoseACommit(one);

        one.spaces().close();

        Running next = processes.start(new Line(standby), builder -> builder);
        assertEquals(Set.of("old", "lost"), next.space("ann").set("items").snapshot());
        assertEquals(List.of(), one.losses());
    }

    @Test
    void afterAFailover_handsASpaceThatCannotBeLoadedToOnLost() {
        Running one = processes.start(builder -> builder.patience(Duration.ofMillis(1)));
        failOverAndLoseACommit(one);
        Line unreachable = new Line(database);
        unreachable.cut();
        one.line().readFrom(unreachable.store(), Integer.MAX_VALUE);

        assertThrows(StoreException.class, one.spaces()::close);

        assertEquals(
                Set.of("old", "lost"), one.losses().get(0).copy().set("items").snapshot());
    }

    @Test
    void inAnOutage_withAllChangesConfirmed_reportsNothing() {
        Running one = processes.start();
        add(one.space("ann"), "milk");
        one.line().cut();

        one.spaces().close();

        assertEquals(List.of(), one.losses());
    }

    @Test
    void withForgetAfter_justAfterInitialize_storesTheLastUpkeep() {
        Running one = processes.start(builder -> builder.forgetAfter(Duration.ofDays(30)));
        Space ann = one.space("ann");
        stored(ann, () -> ann.initialize(tx -> tx.set("items").add("milk")));

        one.spaces().close();

        assertEquals(List.of(), one.losses());
        assertEquals(Set.of("milk"), processes.start().space("ann").set("items").snapshot());
    }

    @Test
    void withForgetAfter_readsTheCommitsOfOthersThatItsFirstEventWaitsFor() {
        closeWithAnUnreadCommit(builder -> builder.forgetAfter(Duration.ofDays(30)));
    }

    @Test
    void withTimeToLive_readsTheCommitsOfOthersThatItsFirstEventWaitsFor() {
        closeWithAnUnreadCommit(builder -> builder.timeToLive("items", Duration.ofDays(30)));
    }

    private void closeWithAnUnreadCommit(UnaryOperator<SpacesBuilder> upkeep) {
        Running one = processes.start(new Line(database).deaf(), upkeep);
        Space elsewhere = processes.start().space("ann");
        assertEquals(Set.of(), one.space("ann").set("items").snapshot());
        add(elsewhere, "milk");
        one.space("ann").refresh();
        add(elsewhere, "tea");

        one.spaces().close();

        assertEquals(List.of(), one.losses());
        assertEquals(
                Set.of("milk", "tea"),
                processes.start().space("ann").set("items").snapshot());
    }

    /* Returns when a thread that closes the spaces is waiting or has ended. The future says whether another was done at its end. */
    private static CompletableFuture<Boolean> closeInAThread(Running process, CompletableFuture<?> other) {
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            process.spaces().close();
            closed.complete(other.isDone());
        });
        thread.start();
        Set<Thread.State> states = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING, Thread.State.TERMINATED);
        until(() -> states.contains(thread.getState()));
        return closed;
    }

    @Test
    void secondCall_waitsForOnLost_unlessItComesFromThere() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Spaces> mayClose = new CompletableFuture<>();
        CompletableFuture<Void> rescued = new CompletableFuture<>();
        Running one = processes.start(
                new Line(database).deaf(),
                builder -> builder.onLost(loss -> {
                    begun.complete(null);
                    done(mayClose).close();
                    rescued.complete(null);
                }));
        add(one.space("ann"), "milk");
        processes.start().space("ann").delete();
        one.space("ann").set("items").add("tea");
        done(begun);
        CompletableFuture<Boolean> first = closeInAThread(one, rescued);
        until(one.line()::isClosed);

        CompletableFuture<Boolean> second = closeInAThread(one, rescued);
        mayClose.complete(one.spaces());

        assertTrue(done(first));
        assertTrue(done(second));
    }

    @Test
    void waitsUntilListenersHaveHeardADeletion_whileAnotherListenerIsBusy() {
        Running one = processes.start(new Line(database).deaf(), builder -> builder);
        Space ann = one.space("ann");
        Space elsewhere = processes.start().space("ann");
        CompletableFuture<Void> busy = new CompletableFuture<>();
        CompletableFuture<Void> mayReturn = new CompletableFuture<>();
        CompletableFuture<Void> heardDeletion = new CompletableFuture<>();
        ann.set("items").onChange(change -> {
            busy.complete(null);
            done(mayReturn);
        });
        ann.set("items").onChange(change -> {
            if (change.change().removed().contains("milk")) {
                heardDeletion.complete(null);
            }
        });
        add(elsewhere, "milk");
        ann.refresh();
        done(busy);
        elsewhere.delete();
        ann.refresh();
        int renewals = one.line().calls("append");

        CompletableFuture<Boolean> closed = closeInAThread(one, heardDeletion);
        until(() -> one.line().calls("append") > renewals);
        mayReturn.complete(null);

        assertTrue(done(closed));
    }

    @Test
    void fromAListener_returns_andLogsNoErrorForTheCallsBehindIt() {
        Running one = processes.start(new Line(database).deaf(), builder -> builder);
        Space ann = one.space("ann");
        Space elsewhere = processes.start().space("ann");
        CompletableFuture<Thread> calling = new CompletableFuture<>();
        CompletableFuture<Void> mayClose = new CompletableFuture<>();
        ann.set("items").onChange(change -> {
            calling.complete(Thread.currentThread());
            done(mayClose);
            one.spaces().close();
        });
        add(elsewhere, "milk");
        ann.refresh();
        Thread listener = done(calling);
        elsewhere.delete();
        ann.refresh();
        List<String> errors = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("org.crdt4j.replica");
        logger.setFilter(entry -> {
            if (Thread.currentThread() == listener && entry.getLevel().equals(Level.SEVERE)) {
                errors.add(entry.getMessage());
            }
            return true;
        });

        try {
            mayClose.complete(null);
            until(() -> !listener.isAlive());
        } finally {
            logger.setFilter(null);
        }

        assertTrue(one.line().isClosed());
        assertEquals(List.of(), errors);
    }

    @Test
    void aRunningListener_mayInitializeAndListSpaces_butNoOtherThread() {
        Running one = processes.start(new Line(database).deaf(), builder -> builder);
        Space ann = one.space("ann");
        CompletableFuture<Void> busy = new CompletableFuture<>();
        CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
        CompletableFuture<Void> hasReturned = new CompletableFuture<>();
        ann.set("items").onChange(change -> {
            busy.complete(null);
            done(mayGoOn);
            try {
                ann.initialize(defaults -> defaults.set("steps").add("pack"));
                one.spaces().list("", "", 9).forEach(ann.set("seen")::add);
            } finally {
                hasReturned.complete(null);
            }
        });
        add(processes.start().space("ann"), "milk");
        ann.refresh();
        done(busy);
        int renewals = one.line().calls("append");

        CompletableFuture<Boolean> closed = closeInAThread(one, hasReturned);
        until(() -> one.line().calls("append") > renewals);
        assertThrows(IllegalStateException.class, () -> one.spaces().list("", "", 9));
        mayGoOn.complete(null);

        assertTrue(done(closed));
        Space stored = processes.start().space("ann");
        assertEquals(Set.of("pack"), stored.set("steps").snapshot());
        assertEquals(Set.of("ann"), stored.set("seen").snapshot());
    }
}
