// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.platform.ObjectSizes;
import org.crdt4j.replica.RecordChange;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.ReplicatedTree;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreePlace;
import org.junit.jupiter.api.Test;

/** The bytes that an update of a record allocates, without those of the application's new record. */
final class RecordCostsTest {

    private static final int ITEMS = 1_000;

    record Profile(String name, String city, long visits) {}

    record Page(String title, @MergeAs(Kind.TEXT) String body) {}

    record Comment(String id, String text) {}

    record Discussion(@MergeById("id") List<Comment> comments) {}

    record Notes(@MergeAs(Kind.LIST) List<String> lines) {}

    record Labels(Set<String> names) {}

    record Counted(String name, String city, String country) {
        static final AtomicInteger CALLS = new AtomicInteger();

        Counted {
            CALLS.incrementAndGet();
        }
    }

    /* The least of several updates leaves out the loading of classes. */
    @SuppressWarnings("unchecked") // all versions have one class
    private static <R extends Record> void assertAtMost(long most, IntFunction<R> versions) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Replica replica = Replica.builder("a").open()) {
            ReplicatedDocument document = replica.document("d");
            document.write(versions.apply(0));
            long least = Long.MAX_VALUE;
            for (int version = 1; version <= 5; version++) {
                R next = versions.apply(version);
                Class<R> type = (Class<R>) next.getClass();
                long before = threads.getCurrentThreadAllocatedBytes();
                document.updateOrCreate(type, it -> next);
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
                assertEquals(next, document.read(type));
            }
            assertTrue(least <= most, least + " bytes, more than " + most);
        }
    }

    private static List<String> lines(int version) {
        return IntStream.range(0, ITEMS + version).mapToObj(n -> "line " + n).toList();
    }

    record Poll(@MergeByKey Map<String, String> answers) {}

    private static long leastBytes(IntConsumer step) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int turn = 1; turn <= 5; turn++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            step.accept(turn);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }

    private static void assertBytes(long most, IntConsumer step) {
        long bytes = leastBytes(step);
        assertTrue(bytes <= most, bytes + " bytes, more than " + most);
    }

    private static Poll poll() {
        return new Poll(lines(0).stream().collect(Collectors.toMap(line -> line, _ -> "none")));
    }

    private static Discussion discussion() {
        return new Discussion(
                lines(0).stream().map(id -> new Comment(id, "text")).toList());
    }

    /* This counts the application's copy of the list and the next read too. */
    private static void assertEditOfComments(long most, ObjIntConsumer<List<Comment>> edit) {
        try (Replica replica = Replica.builder("a").open()) {
            ReplicatedDocument document = replica.document("d");
            document.write(discussion());
            assertBytes(most, turn -> {
                List<Comment> comments =
                        new ArrayList<>(document.read(Discussion.class).comments());
                edit.accept(comments, turn);
                document.updateOrCreate(Discussion.class, _ -> new Discussion(comments));
                assertEquals(comments, document.read(Discussion.class).comments());
            });
        }
    }

    @Test
    void readAfterAChangeOfOneKey_buildsOneEntry() {
        try (Replica replica = Replica.builder("a").open()) {
            ReplicatedDocument document = replica.document("d");
            document.write(poll());
            assertBytes(24_000, turn -> {
                document.update(it -> it.at("answers", "line " + turn).assign("yes"));
                assertEquals("yes", document.read(Poll.class).answers().get("line " + turn));
            });
        }
    }

    @Test
    void readAfterManyChanges_buildsOnlyTheirEntries() {
        Map<String, String> answers = new HashMap<>();
        IntStream.range(0, 5 * ITEMS).forEach(key -> answers.put("key " + key, "none"));
        Document document = new Document();
        document.write(new Poll(answers));
        Poll first = document.read(Poll.class);
        IntStream.range(0, 100)
                .forEach(key -> document.at("answers", "key " + key).assign("yes"));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Poll second = document.read(Poll.class);
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(bytes < 1_000_000, bytes + " bytes");
        assertEquals(
                List.of("none", "yes"),
                List.of(first.answers().get("key 9"), second.answers().get("key 9")));
    }

    @Test
    void reportToATablesListener_buildsOneEntry() {
        try (Replica replica = Replica.builder("a").open()) {
            ReplicatedTable<Integer, Poll> polls = replica.table("polls", Integer.class, Poll.class);
            polls.at(1).create(poll());
            List<RecordChange<Poll>> changes = new ArrayList<>();
            polls.onChange((_, change) -> changes.add(change));
            assertBytes(40_000, turn -> {
                String key = "line " + turn;
                replica.document("polls/1").update(it -> it.at("answers", key).assign("yes"));
                RecordChange<Poll> change = changes.removeFirst();
                assertEquals("none", change.before().orElseThrow().answers().get(key));
                assertEquals("yes", change.after().orElseThrow().answers().get(key));
            });
        }
    }

    @Test
    void listenerOfATable_readsANewRecordOnce() {
        try (Replica replica = Replica.builder("a").open()) {
            ReplicatedTable<Integer, Counted> table = replica.table("t", Integer.class, Counted.class);
            table.onChange((_, _) -> {});
            Counted record = new Counted("Ann", "Cork", "Ireland");
            Counted.CALLS.set(0);
            replica.table("unheard", Integer.class, Counted.class).at(1).create(record);
            int withoutListener = Counted.CALLS.getAndSet(0);
            table.at(1).create(record);
            assertTrue(Counted.CALLS.get() <= withoutListener + 1, Counted.CALLS + " after " + withoutListener);
        }
    }

    @Test
    void moveToTheEndOfTheSameParent_listsNoSibling() {
        try (Replica replica = Replica.builder("a").open()) {
            ReplicatedTree<Integer, Labels> tree =
                    replica.tree("tree", replica.table("t", Integer.class, Labels.class));
            replica.operations("tree", MovableTree.<Integer, Object>type()).update(it -> it.addTop(0, 0, ""));
            for (int id = 1; id < 3 * ITEMS; id++) {
                int node = id;
                replica.operations("tree", MovableTree.<Integer, Object>type()).update(it -> it.addTop(node, ""));
            }
            assertBytes(9_000, id -> tree.move(id, new TreePlace.Top<>()));
            assertEquals(List.of(1, 2, 3, 4, 5), tree.tops().subList(3 * ITEMS - 5, 3 * ITEMS));
        }
    }

    @Test
    void readAfterANewElement_sharesTheSet_andLeavesEarlierReadsAlone() {
        Document document = new Document();
        document.write(new Labels(Set.copyOf(lines(0))));
        Labels first = document.read(Labels.class);
        assertBytes(18_000, turn -> {
            document.at("names").add("new " + turn);
            assertTrue(document.read(Labels.class).names().contains("new " + turn));
        });
        Document other = document.fork();
        document.join(other.at("names").remove("line 1"));
        document.join(other.at("names").add("of another"));
        assertEquals(Set.copyOf(lines(0)), first.names());
        assertEquals(ITEMS + 5, document.read(Labels.class).names().size());
        assertThrows(UnsupportedOperationException.class, () -> first.names().remove("line 2"));
    }

    @Test
    void reversedList_keepsNoTableOfItsSearch() {
        List<String> lines = lines(0).subList(0, 300);
        assertAtMost(900_000, version -> new Notes(version % 2 == 0 ? lines : lines.reversed()));
    }

    @Test
    void dropOfTheFirstValueAndANewLastOne_copyOnlyReferences() {
        assertAtMost(
                ObjectSizes.scaled(92_000), version -> new Notes(lines(version).subList(version, ITEMS + version)));
    }

    @Test
    void listOfARead_asksForNoLoopByIndex_andEqualsOtherLists() {
        Document document = new Document();
        document.write(discussion());
        List<Comment> read = document.read(Discussion.class).comments();
        List<Comment> plain = new ArrayList<>(discussion().comments());
        assertFalse(read instanceof RandomAccess);
        assertEquals(read, plain);
        assertEquals(plain.hashCode(), read.hashCode());
        read.toArray()[0] = null;
        assertEquals(plain, read);
        assertNotEquals(read, plain.subList(1, ITEMS));
        plain.set(ITEMS - 1, null);
        assertNotEquals(read, plain);
    }

    @Test
    void editBeforeAMovedItem_isWrittenWithTheMove() {
        assertEditOfComments(130_000, (comments, turn) -> {
            comments.set(0, new Comment(comments.getFirst().id(), "edit " + turn));
            comments.add(900, comments.remove(turn));
        });
    }

    @Test
    void movedItem_namesNoOtherItem() {
        assertEditOfComments(110_000, (comments, turn) -> comments.add(900, comments.remove(turn)));
    }

    @Test
    void dropOfTheFirstItemAndANewLastOne_nameNoOtherItem() {
        assertEditOfComments(150_000, (comments, turn) -> {
            comments.removeFirst();
            comments.add(new Comment("new " + turn, "text"));
        });
    }

    @Test
    void trialOfANewItem_namesNoOtherItem() {
        String text = "x".repeat(5_000);
        assertEditOfComments(250_000, (comments, turn) -> comments.add(7, new Comment("new " + turn, text)));
    }

    @Test
    void largeRecord_isWrittenOnce() {
        Discussion discussion = discussion();
        try (Replica replica = Replica.builder("a").open()) {
            assertBytes(
                    ObjectSizes.scaled(19_500) * ITEMS,
                    turn -> replica.document("d" + turn).write(discussion));
        }
    }

    @Test
    void changeOfOneNumber_hasNoTrial() {
        assertAtMost(ObjectSizes.scaled(7_200), visits -> new Profile("Ann", "Cork", visits));
    }

    @Test
    void keystroke_onlyCopiesTheText() {
        String half = "A line of a few words.\n".repeat(1_000);
        assertAtMost(310_000, typed -> new Page("Notes", half + "x".repeat(typed) + half));
    }

    @Test
    void keystrokeBesideAnEmoji_hasATrialThatComparesNothing() {
        String half = "A line of a few words.\n".repeat(1_000);
        assertAtMost(500_000, typed -> new Page("Notes", half + "x".repeat(typed) + "\uD83D\uDE00" + half));
    }

    @Test
    void newItemOfAListById_opensNoOtherItem() {
        assertAtMost(ObjectSizes.scaled(55_000), version -> {
            List<Comment> comments = new ArrayList<>();
            lines(version).forEach(id -> comments.add(new Comment(id, "text")));
            return new Discussion(comments);
        });
    }

    @Test
    void newLastValueOfAList_comparesOnlyTheEnds() {
        assertAtMost(ObjectSizes.scaled(56_000), version -> new Notes(lines(version)));
    }

    @Test
    void newElement_doesNotCopyTheSet() {
        assertAtMost(19_000, version -> new Labels(lines(version).stream().collect(Collectors.toUnmodifiableSet())));
    }
}
