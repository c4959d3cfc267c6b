// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.ListChange;
import org.crdt4j.crdt.LogChange;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.RegisterChange;
import org.crdt4j.crdt.RichTextChange;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.document.FieldPath;
import org.crdt4j.document.Kind;
import org.crdt4j.log.Reservation;
import org.crdt4j.log.Reservations;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpText;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeChange;
import org.crdt4j.tree.TreeNode;
import org.junit.jupiter.api.Test;

/** What listeners hear when the next replica lacks events of theirs, and has other events under the same numbers. */
final class ReplacedReplicaTest {

    private static final class Fenced extends RoutedObjects {
        private Replica replica = Replica.builder("fenced").open();

        @Override
        protected <R> R with(String object, Function<? super Replica, ? extends R> use) {
            return use.apply(replica);
        }

        @Override
        protected Subscription keepOpen(String object) {
            return () -> {};
        }

        @Override
        protected void checkTogether(String object, String other) {}

        /** Returns a replica with all that is here now, which goes on under the same identity. */
        Replica successor() {
            Replica next = Replica.builder("successor").open();
            replica.deltasSince(VersionVector.empty()).forEach(next::receive);
            assertTrue(next.parts().succession().resume(replica.id(), 1));
            return next;
        }

        void replaceBy(Replica next) {
            Replica before = replica;
            replica = next;
            before.close();
            replaced(before, next);
            assertEquals(0, next.stats().listenerFailures());
        }
    }

    /* "kept" is stored, "lost" is not, and the successor writes "next" */
    private static <H extends Handle<?, ?>> List<Object> heard(
            Function<ReplicaObjects, H> handle, BiConsumer<H, String> write) {
        return heard(
                handle,
                one -> write.accept(one, "kept"),
                one -> write.accept(one, "lost"),
                one -> write.accept(one, "next"));
    }

    private static <H extends Handle<?, ?>> List<Object> heard(
            Function<ReplicaObjects, H> handle, Consumer<H> kept, Consumer<H> lost, Consumer<H> next) {
        Fenced objects = new Fenced();
        kept.accept(handle.apply(objects));
        Replica successor = objects.successor();
        lost.accept(handle.apply(objects));
        next.accept(handle.apply(successor));
        List<Object> heard = new ArrayList<>();
        Handle<?, ?> listened = handle.apply(objects);
        listened.onChange(change -> heard.add(change.change()));
        objects.replaceBy(successor);
        return heard;
    }

    @Test
    void theDifferenceIsNotReportedOnTheThreadThatReplacesTheReplica() {
        Fenced objects = new Fenced();
        Replica successor = objects.successor();
        List<Runnable> tasks = new ArrayList<>();
        successor.listenerCalls().forPeersBy(tasks::add);
        objects.<String>set("items").add("lost");
        List<Object> heard = new ArrayList<>();
        objects.<String>set("items").onChange(change -> heard.add(change.change()));

        objects.replaceBy(successor);
        assertEquals(List.of(), heard);

        objects.<String>set("items").add("next");
        tasks.forEach(Runnable::run);
        assertEquals(
                List.of(new SetChange<>(Set.of(), Set.of("lost")), new SetChange<>(Set.of("next"), Set.of())), heard);
    }

    record Word(String text) {}

    @Test
    void aListenerOfRecords_goesOnFromWhatItHasHeard() {
        Fenced objects = new Fenced();
        var words = objects.table("word", Integer.class, Word.class);
        words.at(1).create(new Word("kept"));
        words.at(2).create(new Word("same"));
        Replica successor = objects.successor();
        List<Object> heard = new ArrayList<>();
        List<Object> heardOfOne = new ArrayList<>();
        words.at(3).create(new Word("lost"));
        words.onChange((_, change) -> heard.add(change));
        words.at(1).onChange(heardOfOne::add);
        words.within(successor).at(1).update(_ -> new Word("next"));

        objects.replaceBy(successor);
        words.at(1).delete();

        var replaced = new RecordChange<>(Optional.of(new Word("kept")), Optional.of(new Word("next")), false);
        var lost = new RecordChange<>(Optional.of(new Word("lost")), Optional.empty(), false);
        var deleted = new RecordChange<>(Optional.of(new Word("next")), Optional.empty(), true);
        assertEquals(List.of(replaced, lost, deleted), heard);
        assertEquals(List.of(replaced, deleted), heardOfOne);
        assertEquals(List.of(2), words.ids());
    }

    private static final SetChange<String> SWAPPED = new SetChange<>(Set.of("next"), Set.of("lost"));

    private static ValueChange<BigInteger> count(long before, long after) {
        return new ValueChange<>(BigInteger.valueOf(before), BigInteger.valueOf(after));
    }

    private static RegisterChange<String> value(String before, String after) {
        return new RegisterChange<>(
                Optional.of(before).filter(text -> !text.isEmpty()),
                Optional.of(after).filter(text -> !text.isEmpty()),
                List.of());
    }

    @Test
    void sets() {
        assertEquals(List.of(SWAPPED), heard(objects -> objects.<String>set("o"), ReplicatedSet::add));
        assertEquals(List.of(SWAPPED), heard(objects -> objects.<String>removeWinsSet("o"), ReplicatedSet::add));
        assertEquals(List.of(SWAPPED), heard(objects -> objects.<String>lastWriterWinsSet("o"), ReplicatedSet::add));
        assertEquals(List.of(SWAPPED), heard(objects -> objects.<String>twoPhaseSet("o"), ReplicatedSet::add));
        assertEquals(List.of(SWAPPED), heard(objects -> objects.<String>growOnlySet("o"), ReplicatedGrowOnlySet::add));
        assertEquals(
                List.of(SWAPPED),
                heard(
                        objects -> objects.operations("o", OpAddWinsSet.<String>type()),
                        (set, word) -> set.update(live -> live.add(word))));
    }

    @Test
    void lostRemoval_isTakenBack_andEqualValuesAreNoChange() {
        assertEquals(
                List.of(new SetChange<>(Set.of("x"), Set.of())),
                heard(objects -> objects.<String>set("o"), set -> set.add("x"), ReplicatedSet::delete, set -> {}));
        assertEquals(
                List.of(),
                heard(objects -> objects.<String>set("o"), set -> {}, set -> set.add("x"), set -> set.add("x")));
    }

    @Test
    void counters() {
        for (Function<ReplicaObjects, CounterHandle> counter : List.<Function<ReplicaObjects, CounterHandle>>of(
                objects -> objects.counter("o"),
                objects -> objects.pnCounter("o"),
                objects -> objects.growOnlyCounter("o"),
                objects -> objects.boundedCounter("o"))) {
            assertEquals(
                    List.of(count(6, 3)),
                    heard(counter, one -> one.increment(1), one -> one.increment(5), one -> one.increment(2)));
            assertEquals(List.of(count(5, 0)), heard(counter, one -> {}, one -> one.increment(5), one -> {}));
        }
        assertEquals(
                List.of(count(2, 1)),
                heard(
                        objects -> objects.operations("o", OpPnCounter.type()),
                        one -> one.update(OpPnCounter::increment),
                        one -> one.update(OpPnCounter::increment),
                        one -> {}));
    }

    @Test
    void registersAndFlags() {
        assertEquals(
                List.of(value("lost", "next")),
                heard(objects -> objects.<String>register("o"), ReplicatedRegister::assign));
        assertEquals(
                List.of(new ValueChange<>(Set.of("lost"), Set.of("next"))),
                heard(objects -> objects.<String>multiValueRegister("o"), ReplicatedMultiValueRegister::assign));
        assertEquals(
                List.of(new ValueChange<>(true, false)),
                heard(objects -> objects.growOnlyFlag("o"), flag -> {}, ReplicatedGrowOnlyFlag::enable, flag -> {}));
    }

    @Test
    void maps() {
        var swapped = new MapChange<>(Map.of("next", value("", "v")), Map.of(), Map.of("lost", value("v", "")));
        assertEquals(
                List.of(swapped), heard(objects -> objects.<String, String>map("o"), (map, key) -> map.put(key, "v")));
        assertEquals(
                List.of(swapped),
                heard(
                        objects -> objects.<String, String>expiringMap("o"),
                        (map, key) -> map.put(key, "v", Duration.ofDays(1))));
        assertEquals(
                List.of(new MapChange<>(Map.of(), Map.of("k", SWAPPED), Map.of())),
                heard(objects -> objects.<String, String>multiMap("o"), (map, word) -> map.put("k", word)));
        assertEquals(
                List.of(new MapChange<>(Map.of("next", count(0, 1)), Map.of(), Map.of("lost", count(1, 0)))),
                heard(objects -> objects.<String>counterMap("o"), ReplicatedCounterMap::increment));
    }

    @Test
    void nested() {
        assertEquals(
                List.of(new MapChange<>(Map.of(), Map.of("k", Optional.of(SWAPPED)), Map.of())),
                heard(
                        objects -> objects.mapOf("o", AddWinsSet.<String>type()),
                        (map, word) -> map.update("k", set -> set.add(word))));
        assertEquals(
                List.of(new MapChange<>(
                        Map.of(), Map.of(FieldPath.of(Kind.SET, "a", "b"), Optional.of(SWAPPED)), Map.of())),
                heard(
                        objects -> objects.document("o"),
                        (document, word) ->
                                document.update(live -> live.at("a", "b").add(word))));
        assertEquals(
                List.of(new MapChange<>(
                        Map.of(),
                        Map.of(),
                        Map.of(
                                FieldPath.of(Kind.DOCUMENT, "a"),
                                Optional.empty(),
                                FieldPath.of(Kind.COUNTER, "a", "n"),
                                Optional.of(count(1, 0))))),
                heard(
                        objects -> objects.document("o"),
                        one -> {},
                        one -> one.update(live -> live.at("a", "n").increment(1)),
                        one -> {}));
    }

    @Test
    void textsAndLists() {
        var replaced = new TextChange(List.of(new TextChange.Splice(0, 3, "nex")));
        assertEquals(List.of(replaced), heard(objects -> objects.text("o"), (text, word) -> text.insert(0, word)));
        assertEquals(
                List.of(replaced),
                heard(
                        objects -> objects.operations("o", OpText.type()),
                        (text, word) -> text.update(live -> live.insert(0, word))));
        assertEquals(
                List.of(new TextChange(List.of(new TextChange.Splice(0, 2, "😁")))),
                heard(
                        objects -> objects.text("o"),
                        text -> {},
                        text -> text.insert(0, "😀"),
                        text -> text.insert(0, "😁")));
        var second = new ListChange<>(List.of(new ListChange.Splice<>(1, 1, List.of("next"))));
        assertEquals(List.of(second), heard(objects -> objects.<String>list("o"), (list, word) -> list.add(word)));
        assertEquals(
                List.of(second), heard(objects -> objects.<String>movableList("o"), (list, word) -> list.add(word)));
    }

    @Test
    void marks() {
        assertEquals(
                List.of(new RichTextChange(
                        new TextChange(List.of()),
                        List.of(
                                new RichTextChange.Marked(0, 1, Map.of()),
                                new RichTextChange.Marked(2, 3, Map.of("bold", true))))),
                heard(
                        objects -> objects.richText("o"),
                        text -> text.insert(0, "abcd"),
                        text -> text.mark(0, 2, "bold", true),
                        text -> text.mark(1, 3, "bold", true)));
    }

    @Test
    @SuppressWarnings("unchecked")
    void orderOfATree() {
        var change = (TreeChange<String, String>) heard(
                        objects -> objects.operations("o", MovableTree.<String, String>type()),
                        one -> List.of("a", "b").forEach(id -> one.update(tree -> tree.addTop(id))),
                        one -> one.update(tree -> tree.moveBefore("b", "a")),
                        one -> one.update(tree -> tree.rename("a", "name")))
                .get(0);
        assertEquals(1, change.moved().size());
    }

    @Test
    @SuppressWarnings("unchecked")
    void logsAndTrees() {
        List<String> items = new ArrayList<>(List.of("kept", "lost"));
        heard(objects -> objects.<String>causalLog("o"), ReplicatedLog::append)
                .forEach(change -> ((LogChange<String>) change).applyTo(items));
        assertEquals(List.of("kept", "next"), items);

        var tree = (TreeChange<String, String>) heard(
                        objects -> objects.operations("o", MovableTree.<String, String>type()),
                        (one, node) -> one.update(live -> live.addTop(node)))
                .get(0);
        assertEquals(List.of("next"), tree.added().stream().map(TreeNode::id).toList());
        assertEquals(List.of("lost"), tree.removed().stream().map(TreeNode::id).toList());

        var book = (Reservations.Change) heard(
                        objects -> objects.reservations("o"),
                        one -> one.restock(9),
                        one -> one.reserve(2),
                        one -> one.reserve(3))
                .get(0);
        assertEquals(count(7, 6), new ValueChange<>(book.before(), book.after()));
        assertEquals(List.of(3L), book.made().stream().map(Reservation::units).toList());
        assertEquals(
                List.of(2L), book.removed().stream().map(Reservation::units).toList());
    }

    @Test
    void listenerOfAPrefix_hearsOfEachObject_evenOfOneThatHasAnotherTypeNow() {
        Fenced objects = new Fenced();
        objects.counter("p/same").increment();
        Replica successor = objects.successor();
        objects.counter("p/gone").increment();
        objects.<String>set("p/other").add("lost");
        objects.counter("q").increment();
        successor.counter("p/new").increment(2);
        successor.counter("p/other").increment(3);
        List<Object> heard = new ArrayList<>();
        List<Object> ofSet = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        List<Object> afterValues = new ArrayList<>();
        objects.listenToPrefix("p/", null, change -> heard.add(Map.entry(change.name(), change.change())));
        objects.listenToPrefix(
                "p/",
                first -> values.add(first.keySet()),
                change -> afterValues.add(Map.entry(change.name(), change.change())));
        objects.set("p/other").onChange(change -> ofSet.add(change.change()));

        objects.replaceBy(successor);
        objects.counter("p/same").increment();

        var emptied = new SetChange<>(Set.of(), Set.of("lost"));
        assertEquals(
                List.of(
                        Map.entry("p/gone", count(1, 0)),
                        Map.entry("p/new", count(0, 2)),
                        Map.entry("p/other", emptied),
                        Map.entry("p/other", count(0, 3)),
                        Map.entry("p/same", count(1, 2))),
                heard);
        assertEquals(List.of(emptied), ofSet);
        assertEquals(List.of(Set.of("p/gone", "p/other", "p/same")), values);
        assertEquals(heard, afterValues);
    }

    @Test
    void callsThatAreStillQueued_comeFirst_evenOverTwoReplacements() {
        Fenced objects = new Fenced();
        List<Runnable> tasks = new ArrayList<>();
        objects.replica = Replica.builder("slow").listenerExecutor(tasks::add).open();
        Replica second = Replica.builder("second").open();
        Replica third = Replica.builder("third").open();
        third.<String>set("o").add("next");
        List<Object> heard = new ArrayList<>();
        objects.set("o").onChange(change -> heard.add(change.change()));
        objects.<String>set("o").add("lost");

        objects.replaceBy(second);
        objects.replaceBy(third);
        while (!tasks.isEmpty()) {
            tasks.remove(0).run();
        }
        objects.set("o").remove("next");

        assertEquals(
                List.of(new SetChange<>(Set.of("lost"), Set.of()), SWAPPED, new SetChange<>(Set.of(), Set.of("next"))),
                heard);
    }

    @Test
    void changeThatEndsAfterTheReplacement_isNeitherHeardNorTakenBack() {
        Fenced objects = new Fenced();
        List<Runnable> tasks = new ArrayList<>();
        Replica before = Replica.builder("slow").listenerExecutor(tasks::add).open();
        objects.replica = before;
        StringBuilder shown = new StringBuilder();
        objects.text("o")
                .onChange(
                        shown::append,
                        change -> change.change()
                                .splices()
                                .forEach(splice -> shown.replace(
                                        splice.index(), splice.index() + splice.removed(), splice.inserted())));
        objects.text("o").append("lost");
        Replica next = Replica.builder("next").open();
        next.text("o").append("new");

        objects.replica = next;
        objects.replaced(before, next);
        before.text("o").insert(0, "n");
        while (!tasks.isEmpty()) {
            tasks.remove(0).run();
        }

        assertEquals("new", shown.toString());
    }

    @Test
    void subscriptionIsClosedInsideAnUpdate_whileAnotherThreadMovesItsListener() throws Exception {
        Fenced objects = new Fenced();
        Replica before = objects.replica;
        Replica next = Replica.builder("next").open();
        Subscription listening = objects.counter("o").onChange(change -> {});
        objects.replica = next;
        Thread mover = daemon(() -> objects.replaced(before, next));
        Thread player = daemon(() -> objects.update("o", tx -> {
            mover.start();
            awaitBlocked(mover);
            listening.close();
        }));

        player.start();

        assertAllEnd(player, mover);
        objects.counter("o").increment();
        assertEquals(0, next.listenerCalls().waiting());
    }

    @Test
    void subscriptionsAreClosedInsideUpdatesOfEachOthersReplicas() throws Exception {
        List<Fenced> both = List.of(new Fenced(), new Fenced());
        AtomicInteger calls = new AtomicInteger();
        List<Subscription> listening = both.stream()
                .map(objects -> objects.counter("o").onChange(change -> calls.incrementAndGet()))
                .toList();
        Phaser inside = new Phaser(2);
        Thread[] threads = new Thread[2];
        for (int index = 0; index < 2; index++) {
            Fenced own = both.get(index);
            Subscription other = listening.get(1 - index);
            threads[index] = daemon(() -> own.update("o", tx -> {
                tx.counter("o").increment();
                inside.arriveAndAwaitAdvance();
                other.close();
                inside.arriveAndAwaitAdvance();
            }));
            threads[index].start();
        }

        assertAllEnd(threads);
        assertEquals(0, calls.get());
    }

    private static Thread daemon(Runnable code) {
        Thread thread = new Thread(code);
        thread.setDaemon(true);
        return thread;
    }

    private static void awaitBlocked(Thread waiting) {
        while (waiting.getState() != Thread.State.BLOCKED) {
            LockSupport.parkNanos(100_000);
        }
    }

    private static void assertAllEnd(Thread... threads) throws InterruptedException {
        for (Thread thread : threads) {
            for (int round = 0; round < 12_000 && thread.isAlive(); round++) {
                assertNull(
                        ManagementFactory.getThreadMXBean().findMonitorDeadlockedThreads(),
                        "threads wait for each other");
                thread.join(10);
            }
            assertFalse(thread.isAlive());
        }
    }

    @Test
    void listenerThatCausesTheReplacement_hearsTheRestOfItsEventFirst() {
        Fenced objects = new Fenced();
        List<Object> heard = new ArrayList<>();
        objects.listenToPrefix("", null, change -> {
            heard.add(change.change());
            if (heard.size() == 1) {
                objects.replaceBy(Replica.builder("next").open());
            }
        });

        objects.update("a", tx -> {
            tx.counter("a").increment(1);
            tx.counter("b").increment(2);
        });

        assertEquals(List.of(count(0, 1), count(0, 2), count(1, 0), count(2, 0)), heard);
    }
}
