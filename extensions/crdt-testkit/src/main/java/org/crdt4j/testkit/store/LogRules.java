// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.store;

import static org.crdt4j.testkit.store.Trial.append;
import static org.crdt4j.testkit.store.Trial.bytes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.Store.Entry;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Lease;
import org.crdt4j.spaces.store.Store.Log;
import org.crdt4j.spaces.store.Store.Snapshot;

/** The laws of logs, snapshots and names. */
final class LogRules {
    private LogRules() {}

    static void addTo(Map<String, StoreLaws.Rule> rules) {
        rules.put("ChangesAreReadInOrder", LogRules::changesAreReadInOrder);
        rules.put("DataIsKeptExactly", LogRules::dataIsKeptExactly);
        rules.put("BatchesAreWhole", LogRules::batchesAreWhole);
        rules.put("SnapshotsReplaceOnlyWhatTheyHave", LogRules::snapshotsReplaceOnlyWhatTheyHave);
        rules.put("DeletionBeginsAGeneration", LogRules::deletionBeginsAGeneration);
        rules.put("DeletionWithMarksNeedsTheHead", LogRules::deletionWithMarksNeedsTheHead);
        rules.put("SizesAreUnknownOrNearlyRight", LogRules::sizesAreUnknownOrNearlyRight);
        rules.put("NamesAreText", LogRules::namesAreText);
        rules.put("BadNamesAreRefused", LogRules::badNamesAreRefused);
        rules.put("ReadersPassNoChange", LogRules::readersPassNoChange);
    }

    private static void changesAreReadInOrder(Trial t) throws FencedException {
        t.equal("an unknown space is empty", new Log(Head.NONE, null, List.of()), t.store.read("s", 0));
        Head first = t.write("s", "a", "b");
        Head second = t.write("s", "c");
        t.equal("positions count the changes", List.of(2L, 3L), List.of(first.position(), second.position()));
        t.holds("each commit has its own tag", first.tag() != second.tag());
        t.equal("a load has all", "1=a 2=b 3=c", t.read("s", 0));
        t.equal("a later read has the rest", "3=c", t.read("s", 2));
        t.equal("a read beyond the end has the head", new Log(second, null, List.of()), t.store.read("s", 9));
        t.equal("heads", Map.of("s", second, "other", Head.NONE), t.store.heads(List.of("s", "other", "s")));
        t.equal("no heads", Map.of(), t.store.heads(List.of()));
        t.equal("an append without changes keeps the head", second, t.write("s"));
        List<Entry> entries = t.store.read("s", 0).entries();
        t.holds(
                "times do not decrease",
                !entries.get(2).time().isBefore(entries.get(1).time()));
    }

    private static void dataIsKeptExactly(Trial t) throws FencedException {
        byte[] large = new byte[1 << 20];
        new SplittableRandom(1).nextBytes(large);
        List<Change> changes = List.of(
                new Change("", new byte[0]),
                new Change("NULL", new byte[] {0, -1, '\\', '\''}),
                new Change("{\"O'Neil\", \\} \uD83D\uDE00", large));
        Head head = t.lease().append(List.of(new Append("s", 0, changes))).getOrDefault("s", Head.NONE);
        List<Entry> entries = t.store.read("s", 0).entries();
        for (int index = 0; index < changes.size(); index++) {
            t.equal(
                    "the author",
                    changes.get(index).author(),
                    entries.get(index).author());
            t.holds(
                    "the data",
                    Arrays.equals(changes.get(index).data(), entries.get(index).data()));
        }
        for (byte[] state : List.of(large, new byte[0])) {
            t.store.snapshot("s", head, state);
            Snapshot snapshot = t.store.read("s", 0).snapshot();
            t.holds("the snapshot", snapshot != null && Arrays.equals(state, snapshot.data()));
        }
    }

    private static void batchesAreWhole(Trial t) throws FencedException {
        List<Append> batch = IntStream.range(0, 500)
                .mapToObj(n -> append("s" + n, 0, "a" + n, "b" + n))
                .toList();
        Map<String, Head> heads = t.lease().append(batch);
        t.equal("all spaces are written", 500, heads.size());
        t.equal("the heads are stored", heads, t.store.heads(heads.keySet()));
        t.equal("each space has its own changes", "1=a123 2=b123", t.read("s123", 0));
        t.refused(
                "a space twice in a batch",
                IllegalArgumentException.class,
                () -> t.lease().append(List.of(append("twice", 0, "a"), append("twice", 0, "b"))));
        t.equal("a refused batch writes nothing", "", t.read("twice", 0));
    }

    private static void snapshotsReplaceOnlyWhatTheyHave(Trial t) throws FencedException {
        Head old = t.write("s", "a");
        Head seen = t.write("s", "b");
        Head last = t.write("s", "c");
        t.write("other", "x");
        t.holds(
                "a snapshot of another log is refused",
                !t.store.snapshot("s", new Head(0, 2, ~seen.tag()), bytes("?")));
        t.holds(
                "a snapshot beyond the head is refused",
                !t.store.snapshot("s", new Head(0, 4, last.tag()), bytes("?")));
        t.holds("a snapshot of nothing is refused", !t.store.snapshot("unknown", Head.NONE, bytes("?")));
        t.holds("a snapshot behind the head is saved", t.store.snapshot("s", seen, bytes("ab")));
        t.equal("later changes stay", "[2=ab] 3=c", t.read("s", 0));
        t.equal("a reader before the snapshot gets it", "[2=ab] 3=c", t.read("s", 1));
        t.equal("a reader at the snapshot does not", "3=c", t.read("s", 2));
        t.holds("an older snapshot is refused", !t.store.snapshot("s", old, bytes("a")));
        t.holds("a snapshot at the head is saved", t.store.snapshot("s", last, bytes("abc")));
        t.equal("it replaces all", "[3=abc]", t.read("s", 0));
        t.equal("the head stays", last, t.store.read("s", 0).head());
        t.equal("positions go on", 4L, t.write("s", "d").position());
        t.equal("other spaces stay", "1=x", t.read("other", 0));
    }

    private static void deletionBeginsAGeneration(Trial t) throws FencedException {
        t.store.snapshot("s", t.write("s", "a"), bytes("A"));
        Head before = t.write("s", "b");
        Head deleted = t.store.delete("s");
        t.equal("the new head", new Head(1, 0, deleted.tag()), deleted);
        t.equal("the space is empty", new Log(deleted, null, List.of()), t.store.read("s", 0));
        t.equal("it is not listed", List.of(), t.store.list("", "", 9));
        List<Append> batch = List.of(append("s", 0, "stale"), append("other", 0, "x"), append("ahead", 1, "y"));
        t.equal(
                "other generations are left out",
                Set.of("other"),
                t.lease().append(batch).keySet());
        t.lease().append(List.of(append("s", 1, "new", "newer")));
        t.holds("an old snapshot is refused", !t.store.snapshot("s", before, bytes("AB")));
        t.equal("the new generation starts anew", "1=new 2=newer", t.read("s", 0));
        t.equal("an unknown space can be deleted", 1, t.store.delete("unknown").generation());
        t.equal("generations count the deletions", 2, t.store.delete("s").generation());
    }

    @SuppressWarnings("NullAway") // does not see that the values of the map may be null
    private static void deletionWithMarksNeedsTheHead(Trial t) throws FencedException {
        Head earlier = t.write("s", "a");
        Head head = t.write("s", "b");
        t.store.mark("other", 0, "old", null, Map.of("old", bytes("1"), "kept", bytes("1")));
        Map<String, byte[]> writes = new HashMap<>(Map.of("kept", bytes("2")));
        writes.put("old", null);
        t.holds("an earlier head is refused", !t.store.delete("s", earlier, "other", writes));
        t.equal("the space then stays", "1=a 2=b", t.read("s", 0));
        t.equal("the marks then stay", "1", Trial.text(t.store.mark("other", "kept")));
        t.holds("the present head is accepted", t.store.delete("s", head, "other", writes));
        Head deleted = t.store.read("s", 0).head();
        t.equal("the space is deleted", new Head(1, 0, deleted.tag()), deleted);
        t.equal("a mark is written", "2", Trial.text(t.store.mark("other", "kept")));
        t.holds("a mark is deleted", t.store.mark("other", "old") == null);
        t.holds("a head of another generation is refused", !t.store.delete("s", head, "other", Map.of()));
        t.holds("an unknown space has its own head", !t.store.delete("unknown", head, "other", Map.of()));
        t.holds("an unknown space can be deleted", t.store.delete("unknown", Head.NONE, "other", Map.of()));
    }

    private static void sizesAreUnknownOrNearlyRight(Trial t) throws FencedException {
        t.store.snapshot("s", t.write("s", "a".repeat(90_000)), bytes("b".repeat(20_000)));
        t.write("s", "c".repeat(20_000));
        long size = t.store.size("s");
        t.holds(
                "the size is 0, or about that of the snapshot and the changes",
                size == 0 || (size > 30_000 && size < 50_000));
        t.equal("an unknown space has no size", 0L, t.store.size("unknown"));
    }

    private static void namesAreText(Trial t) throws FencedException {
        String top = Character.toString(Character.MAX_CODE_POINT);
        List<String> names = List.of(
                " ",
                "\"{a,b}\\",
                "'; drop table x; --",
                "A",
                "NULL",
                "a",
                "a ",
                "a%",
                "a%b",
                "a/b",
                "a_",
                "ab",
                "a\u00e9",
                "a\uFFFD",
                "a\uD83D\uDE00",
                "a" + top,
                "a" + top.repeat(99),
                "b",
                "\u20ac".repeat(Store.MAX_NAME_LENGTH));
        t.lease().append(names.stream().map(name -> append(name, 0, name)).toList());
        for (String name : names) {
            t.equal("each name is a space", "1=" + name, t.read(name, 0));
            List<String> expected =
                    names.stream().filter(each -> each.startsWith(name)).toList();
            t.equal("a prefix has no wildcards", expected, t.store.list(name, "", 99));
        }
        List<String> listed = new ArrayList<>();
        for (List<String> page = t.store.list("", "", 4); !page.isEmpty() && listed.size() < 99; ) {
            t.holds("a page has a limit", page.size() <= 4);
            listed.addAll(page);
            page = t.store.list("", page.get(page.size() - 1), 4);
        }
        t.equal("pages are ordered by code point", names, listed);
        t.equal("a page within a prefix", List.of("a%b", "a/b"), t.store.list("a", "a%", 2));
        t.equal("a page behind a prefix", List.of(), t.store.list("a", "b", 2));
    }

    private static void badNamesAreRefused(Trial t) {
        for (String name : List.of("a\0b", "a\nb", "\uD83D", "x".repeat(Store.MAX_SPACE_LENGTH + 1))) {
            List<Trial.Action> calls = List.of(
                    () -> t.store.read(name, 0),
                    () -> t.store.heads(List.of(name)),
                    () -> t.store.list(name, "", 1),
                    () -> t.store.list("", name, 1),
                    () -> t.store.delete(name),
                    () -> t.store.mark("s", name),
                    () -> t.store.mark("s", 0, "m", null, Map.of(name, bytes("v"))),
                    () -> t.store.signal(name, bytes("v")));
            calls.forEach(call -> t.refused("a bad name", IllegalArgumentException.class, call));
        }
    }

    /** Writers take two spaces in opposite orders, and make snapshots of one that is being read. */
    private static void readersPassNoChange(Trial t) throws Exception {
        List<Trial.Action> writers = new ArrayList<>();
        for (List<String> spaces : List.of(List.of("s", "t"), List.of("t", "s"), List.of("s", "t"))) {
            Lease lease = t.store.lease(Trial.LONG);
            writers.add(() -> {
                for (int round = 0; round < 20; round++) {
                    Head head = lease.append(spaces.stream()
                                    .map(space -> append(space, 0, "x"))
                                    .toList())
                            .getOrDefault("s", Head.NONE);
                    if (round % 4 == 0) {
                        t.store.snapshot("s", head, bytes("state"));
                    }
                }
            });
        }
        t.together(writers, () -> {
            Log log = t.store.read("s", 0);
            Snapshot snapshot = log.snapshot();
            long position = snapshot == null ? 0 : snapshot.position();
            for (Entry entry : log.entries()) {
                t.equal("a read has no gap", ++position, entry.position());
            }
            t.equal("a read ends at the head", log.head().position(), position);
        });
        t.equal("no change is lost", 60, t.store.read("t", 0).entries().size());
        t.equal("no position is given twice", 60L, t.store.read("s", 0).head().position());
    }
}
