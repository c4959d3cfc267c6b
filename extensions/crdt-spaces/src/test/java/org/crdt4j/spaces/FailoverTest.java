// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** A process without threads on a primary that a test replaces. */
    private static final class Shop implements AutoCloseable {
        final MemoryStore primary = new MemoryStore();
        final Line line = new Line(primary).deaf();
        final List<LostChangesException> losses = new ArrayList<>();
        final CapturedLog log = new CapturedLog("org.crdt4j.spaces");
        final Stepped process = Stepped.open(
                Spaces.builder("shop")
                        .store(line.store())
                        .lease(Processes.LONG)
                        .unloadAfter(Duration.ofMillis(1))
                        .onLost(losses::add),
                role -> Runnable::run);

        CompletableFuture<Void> add(String name, String item) {
            Space space = process.spaces().space(name);
            return space.confirm(() -> space.<String>set("items").add(item));
        }

        void store(String name, String item) {
            CompletableFuture<Void> stored = add(name, item);
            commitAll();
            done(stored);
        }

        void commitAll() {
            do {
                process.commit();
            } while (process.wantsToCommit());
        }

        @Override
        public void close() {
            process.abandon();
            log.close();
        }
    }

    private static Set<String> items(Store store, String space) {
        try (Processes processes = new Processes(Devices.backup(store))) {
            return processes.start().space(space).<String>set("items").snapshot();
        }
    }

    private static void addElsewhere(Store store, String name, String... items) {
        try (Spaces other =
                Spaces.builder("other").store(new Line(store).store()).open()) {
            for (String item : items) {
                Processes.stored(
                        other.space(name),
                        () -> other.space(name).<String>set("items").add(item));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unconfirmedChanges_areKept_withOneWarningIfTheLeaseHasExpired(boolean isLong) {
        try (Shop shop = new Shop()) {
            shop.store("ann", "milk");
            List<CompletableFuture<Void>> open = List.of(shop.add("ann", "tea"), shop.add("bob", "rice"));
            Store standby = Devices.backup(shop.primary);
            if (isLong) {
                shop.process.outlastLease();
            }

            shop.line.failOverTo(standby);
            shop.commitAll();

            open.forEach(Processes::done);
            assertEquals(Set.of("milk", "tea"), items(standby, "ann"));
            assertEquals(Set.of("rice"), items(standby, "bob"));
            assertEquals(
                    isLong ? 1 : 0,
                    shop.log.with("although the lease had expired").size());
            assertEquals(List.of(), shop.log.with("lacks confirmed changes"));
            assertEquals(0, shop.process.spaces().stats().losses());
        }
    }

    @Test
    void longFailoverWithoutUnconfirmedChanges_givesNoWarningOfTheLease() {
        try (Shop shop = new Shop()) {
            shop.store("ann", "milk");
            shop.process.outlastLease();

            shop.line.failOverTo(Devices.backup(shop.primary));
            shop.commitAll();

            assertEquals(1, shop.process.spaces().stats().fences());
            assertEquals(List.of(), shop.log.with("although the lease had expired"));
        }
    }

    @Test
    void spacesThatAreLoadedFromTheNewPrimary_keepTheirChanges() {
        try (Shop shop = new Shop()) {
            shop.store("ann", "milk");
            Store standby = Devices.backup(shop.primary);
            shop.store("cy", "lost");
            shop.process.unload();
            addElsewhere(standby, "ann", "salt");
            shop.line.failOverTo(standby);

            List<CompletableFuture<Void>> open = List.of(shop.add("ann", "tea"), shop.add("bob", "rice"));
            shop.commitAll();

            open.forEach(Processes::done);
            assertEquals(Set.of("milk", "salt", "tea"), items(standby, "ann"));
            assertEquals(Set.of("rice"), items(standby, "bob"));
        }
    }

    /** The new change has the number of the lost one, which a device may still have. */
    @Test
    void spaceThatIsLoadedWithoutAnEventOfItsIdentity_dropsItsChanges_andReportsBothLosses() {
        try (Shop shop = new Shop()) {
            shop.store("ann", "milk");
            Store standby = Devices.backup(shop.primary);
            shop.store("ann", "lost");
            shop.process.unload();
            addElsewhere(standby, "ann", "one", "two");
            shop.line.failOverTo(standby);

            CompletableFuture<Void> tea = shop.add("ann", "tea");
            shop.commitAll();

            assertThrows(CompletionException.class, () -> done(tea));
            assertEquals(Set.of("milk", "one", "two"), items(standby, "ann"));
            assertTrue(shop.losses.get(0).getMessage().startsWith("confirmed changes of space 'ann'"));
            assertTrue(shop.losses.get(0).copy().set("items").contains("tea"));
        }
    }

    /** The standby may lack events of an earlier holder of the identity too. */
    @Test
    void standbyFromBeforeTheLease_dropsTheChangesOfASpaceThatWasLoadedFromIt() {
        try (Shop shop = new Shop()) {
            shop.line.failOverTo(new MemoryStore());

            CompletableFuture<Void> tea = shop.add("ann", "tea");
            shop.commitAll();

            assertThrows(CompletionException.class, () -> done(tea));
            assertTrue(shop.losses.get(0).getMessage().startsWith("unconfirmed changes of space 'ann'"));
        }
    }

    /** The process cannot tell which primary has answered a read that came after its last commit. */
    @Test
    void standbyFromBeforeTheLease_dropsTheChangesOfASpaceThatWasLoadedSinceTheLastCommit() {
        try (Shop shop = new Shop()) {
            Store standby = new MemoryStore();
            shop.store("ann", "milk");
            CompletableFuture<Void> tea = shop.add("ann", "tea");
            CompletableFuture<Void> rice = shop.add("bob", "rice");

            shop.line.failOverTo(standby);
            shop.commitAll();

            done(tea);
            assertEquals(Set.of("milk", "tea"), items(standby, "ann"));
            assertThrows(CompletionException.class, () -> done(rice));
            assertEquals(1, shop.losses.size());
            assertEquals(LostChangesException.Reason.FENCED, shop.losses.get(0).reason());
            assertTrue(shop.losses.get(0).copy().set("items").contains("rice"));
        }
    }

    @Test
    void lostCommits_areReported_alsoIfTheirSpacesWereUnloaded_orWrittenByOthersSince() {
        try (Shop shop = new Shop()) {
            List.of("ann", "bob", "cy", "di", "eve").forEach(space -> shop.store(space, "milk"));
            Store standby = Devices.backup(shop.primary);
            shop.store("ann", "tea");
            shop.store("bob", "tea");
            shop.process.unload();
            shop.store("cy", "tea");
            addElsewhere(standby, "bob", "one", "two");
            addElsewhere(standby, "di", "one");
            standby.delete("eve");

            shop.line.failOverTo(standby);
            shop.commitAll();

            assertEquals(2, shop.process.spaces().stats().losses());
            assertEquals(
                    1,
                    shop.log
                            .with("lacks confirmed changes", "had unloaded", ": 'ann', 'bob'")
                            .size());
            assertEquals(
                    1,
                    shop.log
                            .with("lacks confirmed changes", "are loaded", ": 'cy'")
                            .size());
            assertEquals(Set.of("milk", "tea"), items(standby, "cy"));
        }
    }
}
