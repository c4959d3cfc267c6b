// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedList;
import org.junit.jupiter.api.Test;

/** Versions of a text share most of their order. Each must stay as it was, and any two must compare as if they shared nothing. */
class VersionsTest {

    /** A snapshot, with what it showed when it was taken. */
    private record Version(SequenceStore store, String value, List<Dot> names) {

        static Version of(Text text) {
            SequenceStore store = text.frozenStore();
            return new Version(store, text.value(), namesIn(store.order()));
        }
    }

    @Property(tries = 15)
    void deepTreesOfSmallLeaves(@ForAll long seed) {
        check(Content.characters(3, 4), new Random(seed), 200, 6);
    }

    @Property(tries = 1)
    void leavesOfTheRealSize(@ForAll long seed) {
        check(Content.TEXT, new Random(seed), 3_000, 12);
    }

    @Test
    void iteratorsAndSublists_keepTheElementsThatTheyStartedWith() {
        try (Replica replica = Replica.builder("one").open()) {
            ReplicatedList<Integer> list = replica.list("numbers");
            List<Integer> numbers = IntStream.range(0, 4_000).boxed().toList();
            list.addAll(numbers);
            List<Integer> part = list.elements().subList(1_000, 1_020);

            List<Integer> visited = new ArrayList<>();
            for (int number : list) {
                visited.add(number);
                if (number % 50 == 0) {
                    list.remove(number / 2);
                    list.add(number, -number);
                }
            }

            assertEquals(numbers, visited);
            assertEquals(numbers.subList(1_000, 1_020), part);
            assertEquals(list.snapshot(), list.stream().toList());
            assertThrows(UnsupportedOperationException.class, part::clear);
            assertThrows(IndexOutOfBoundsException.class, () -> list.elements().subList(0, 4_001));
        }
    }

    private static void check(Content content, Random random, int edits, int longest) {
        List<Text> texts = List.of(text(content, 1), text(content, 2), text(content, 3));
        Text watched = texts.get(0);
        StringBuilder reported = new StringBuilder();
        watched.observe(change -> change.applyTo(reported));
        List<Version> versions = new ArrayList<>(List.of(Version.of(watched)));
        List<Causal<SequenceStore>> unsent = new ArrayList<>();
        for (int edit = 0; edit < edits; edit++) {
            unsent.add(edit(texts.get(random.nextInt(texts.size())), random, longest));
            if (random.nextInt(4) == 0) {
                Collections.shuffle(unsent, random);
                texts.forEach(text -> unsent.forEach(text::join));
                unsent.clear();
            }
            if (random.nextInt(edits / 8) == 0 || edit >= edits - 3) {
                versions.add(Version.of(watched));
                Text abandoned = new Text(context(100 + edit), watched.frozenStore());
                edit(abandoned, random, longest);
                compare(watched, versions.get(versions.size() - 1), Version.of(abandoned));
            }
        }
        assertEquals(watched.value(), reported.toString());
        texts.forEach(Text::checkInvariants);
        for (int index = 1; index < versions.size(); index++) {
            Version version = versions.get(index);
            checkUnchanged(version, versions.get(versions.size() - 1));
            compare(watched, versions.get(index - 1), version);
            compare(watched, version, versions.get(random.nextInt(versions.size())));
            SequenceStore rebuilt = SequenceStore.of(version.store.all(), content, false);
            compare(watched, versions.get(index - 1), new Version(rebuilt, version.value, version.names));
        }
    }

    private static Text text(Content content, int id) {
        return new Text(context(id), SequenceStore.empty(content));
    }

    private static ReplicaContext context(int id) {
        return ReplicaContext.of(ReplicaId.of(id), new HybridClock(() -> Instant.EPOCH));
    }

    private static Causal<SequenceStore> edit(Text text, Random random, int longest) {
        int at = random.nextInt(8) == 0 ? text.length() : random.nextInt(text.length() + 1);
        int count = 1 + random.nextInt(random.nextInt(40) == 0 ? 20 * longest : longest);
        if (random.nextInt(4) == 0) {
            return text.delete(at, Math.min(text.length(), at + count));
        }
        StringBuilder typed = new StringBuilder();
        random.ints(count, 'a', 'z').forEach(typed::appendCodePoint);
        return text.insert(at, typed);
    }

    private static List<Dot> namesIn(Order order) {
        List<Dot> names = new ArrayList<>();
        for (int leaf = 0; leaf < order.leaves(); leaf++) {
            for (int index = 0; index < order.leaf(leaf).size(); index++) {
                Run run = order.run(leaf, index);
                for (int offset = 0; !run.removed() && offset < run.length(); offset++) {
                    names.add(run.dot(offset));
                }
            }
        }
        return names;
    }

    private static void checkUnchanged(Version version, Version latest) {
        Order order = version.store.order();
        assertEquals(version.value, new String((char[]) order.units(0, order.length())));
        assertEquals(version.names, namesIn(order));
        for (int index = 0; index < order.length(); index += 7) {
            Dot name = version.names.get(index);
            Place place = order.find(name.replica(), name.counter());
            assertNotNull(place);
            assertEquals(index, order.indexOf(place));
        }
        Elements present = version.store.all();
        for (int index = 0; index < latest.names.size(); index += 7) {
            Dot name = latest.names.get(index);
            if (present.find(name.replica(), name.counter()) == null) {
                assertNull(order.find(name.replica(), name.counter()));
            }
        }
    }

    private static void compare(Text text, Version before, Version after) {
        TextChange change = text.change(before.store, after.store);
        assertEquals(splices(before, after), change == null ? List.of() : change.splices());

        Map<Link, Integer> counts = new HashMap<>();
        text.forEachVisibleDot(before.store, counting(counts, 1));
        text.forEachChangedDot(before.store, after.store, counting(counts, -1), counting(counts, 1));
        text.forEachVisibleDot(after.store, counting(counts, -1));
        assertEquals(Map.of(), counts);
    }

    private record Link(ReplicaId origin, long hash) {}

    private static DotConsumer counting(Map<Link, Integer> counts, int sign) {
        return (origin, hash) ->
                counts.merge(new Link(origin, hash), sign, (sum, more) -> sum + more == 0 ? null : sum + more);
    }

    private static List<TextChange.Splice> splices(Version before, Version after) {
        Set<Dot> common = new HashSet<>(before.names);
        common.retainAll(new HashSet<>(after.names));
        List<TextChange.Splice> splices = new ArrayList<>();
        for (int old = 0, now = 0; old < before.names.size() || now < after.names.size(); ) {
            int oldEnd = nextOf(common, before.names, old);
            int end = nextOf(common, after.names, now);
            if (oldEnd > old || end > now) {
                splices.add(new TextChange.Splice(now, oldEnd - old, after.value.substring(now, end)));
            }
            old = oldEnd + 1;
            now = end + 1;
        }
        return splices;
    }

    private static int nextOf(Set<Dot> common, List<Dot> names, int from) {
        int next = from;
        while (next < names.size() && !common.contains(names.get(next))) {
            next++;
        }
        return next;
    }
}
