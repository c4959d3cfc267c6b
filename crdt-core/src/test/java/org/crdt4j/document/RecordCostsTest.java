// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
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

    @Test
    void changeOfOneNumber_hasNoTrial() {
        assertAtMost(13_000, visits -> new Profile("Ann", "Cork", visits));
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
        assertAtMost(480_000, version -> {
            List<Comment> comments = new ArrayList<>();
            lines(version).forEach(id -> comments.add(new Comment(id, "text")));
            return new Discussion(comments);
        });
    }

    @Test
    void newLastValueOfAList_comparesOnlyTheEnds() {
        assertAtMost(390_000, version -> new Notes(lines(version)));
    }

    @Test
    void newElement_doesNotCopyTheSet() {
        assertAtMost(19_000, version -> new Labels(lines(version).stream().collect(Collectors.toUnmodifiableSet())));
    }
}
