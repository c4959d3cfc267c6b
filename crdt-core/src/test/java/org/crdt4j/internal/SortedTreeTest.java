// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

class SortedTreeTest {

    private record Version(SortedTree<Integer, Object> tree, TreeMap<Integer, Object> model) {}

    @Test
    void versionsThatGrowAndShrink_equalTreeMaps_andStayAsTheyWere() {
        for (int seed = 0; seed < Scale.of(8); seed++) {
            Random random = new Random(seed);
            int range = new int[] {5, 70, 900, 4_000}[seed % 4];
            List<Version> versions = history(random, range, seed % 8 >= 4);
            for (int index = 0; index < versions.size(); index++) {
                Version version = versions.get(index);
                assertReads(version, random, range, "seed " + seed);
                assertDifference(version, versions.get(Math.max(0, index - 1)), "seed " + seed);
                assertDifference(version, versions.get(random.nextInt(versions.size())), "seed " + seed);
            }
        }
    }

    private static List<Version> history(Random random, int range, boolean startsFull) {
        TreeMap<Integer, Object> model = new TreeMap<>();
        IntStream.range(0, startsFull ? range : 0).forEach(key -> model.put(key, new Object()));
        SortedTree<Integer, Object> tree = SortedTree.ofSorted(
                Comparator.<Integer>naturalOrder(), List.copyOf(model.keySet()), key -> key, model::get);
        List<Version> versions = new ArrayList<>();
        for (int step = 0; step < 2 * range || !model.isEmpty(); step++) {
            int key = random.nextInt(range);
            if (random.nextInt(10) < (step < range ? 9 : step < 2 * range ? 5 : 0)) {
                model.put(key, new Object());
                tree = tree.with(key, model.get(key));
            } else {
                Integer present = step < range ? null : model.ceilingKey(key % (model.size() + 1));
                key = present == null ? key : present;
                model.remove(key);
                tree = tree.without(key);
            }
            if (step % (1 + range / 8) < 2 || model.isEmpty()) {
                versions.add(new Version(tree, new TreeMap<>(model)));
            }
        }
        return versions;
    }

    private static void assertReads(Version version, Random random, int range, String seed) {
        SortedTree<Integer, Object> tree = version.tree();
        TreeMap<Integer, Object> model = version.model();
        List<Integer> keys = List.copyOf(model.keySet());
        List<Map.Entry<Integer, Object>> entries = new ArrayList<>();
        tree.forEach((key, value) -> entries.add(Map.entry(key, value)));
        assertEquals(List.copyOf(model.entrySet()), entries, seed);
        assertEquals(entries, listOf(tree), seed);
        assertEquals(model.size(), tree.size(), seed);
        List<Object> values = new ArrayList<>();
        Iterator<Object> iterator = tree.values();
        iterator.forEachRemaining(values::add);
        assertThrows(NoSuchElementException.class, iterator::next, seed);
        assertEquals(List.copyOf(model.values()), values, seed);
        assertEquals(values, Arrays.asList(tree.valueArray()), seed);
        for (int count = 0; count < 8; count++) {
            int key = random.nextInt(range + 2) - 1;
            int rank = model.headMap(key).size();
            assertSame(model.get(key), tree.get(key), seed);
            assertEquals(Collections.binarySearch(keys, key), tree.indexOf(key), seed);
            assertEquals(rank, tree.rank(key), seed);
            assertEquals(model.floorEntry(key), tree.floor(key), seed);
            assertEquals(model.ceilingEntry(key), tree.ceiling(key), seed);
            assertEquals(entries.subList(rank, entries.size()), listOf(tree.from(key)), seed);
        }
    }

    private static void assertDifference(Version one, Version other, String seed) {
        TreeSet<Integer> keys = new TreeSet<>(one.model().keySet());
        keys.addAll(other.model().keySet());
        List<List<Object>> expected = new ArrayList<>();
        for (Integer key : keys) {
            if (one.model().get(key) != other.model().get(key)) {
                expected.add(
                        Arrays.asList(key, one.model().get(key), other.model().get(key)));
            }
        }
        List<List<Object>> found = new ArrayList<>();
        one.tree().forEachDifference(other.tree(), (key, mine, theirs) -> found.add(Arrays.asList(key, mine, theirs)));
        assertEquals(expected, found, seed);
    }

    private static <T> List<T> listOf(Iterable<T> elements) {
        List<T> list = new ArrayList<>();
        elements.forEach(list::add);
        return list;
    }

    @Test
    void aWriteAndItsDifference_compareFewKeys() {
        AtomicInteger comparisons = new AtomicInteger();
        Comparator<Integer> counting = (one, other) -> {
            comparisons.incrementAndGet();
            return one.compareTo(other);
        };
        List<Integer> keys = IntStream.range(0, 50_000).mapToObj(key -> 2 * key).toList();
        SortedTree<Integer, String> before = SortedTree.ofSorted(counting, keys, key -> key, key -> "old");
        comparisons.set(0);
        List<Integer> found = new ArrayList<>();

        before.forEachDifference(before.with(777, "new").without(60_000), (key, mine, theirs) -> found.add(key));

        assertEquals(List.of(777, 60_000), found);
        assertTrue(comparisons.get() < 100, comparisons + " comparisons");
    }

    @Test
    void aWriteThatChangesNothing_returnsTheSameTree() {
        SortedTree<Integer, String> tree = SortedTree.<Integer, String>empty().with(1, "one");

        assertSame(tree, tree.with(1, "one"));
        assertSame(tree, tree.without(2));
    }

    @Test
    void unsortedInputAndRanksOutOfRange_areRefused() {
        assertThrows(
                IllegalArgumentException.class,
                () -> SortedTree.ofSorted(Comparator.<Integer>naturalOrder(), List.of(1, 1), key -> key, key -> key));
        assertThrows(
                IndexOutOfBoundsException.class,
                () -> SortedTree.<Integer, String>empty().keyAt(0));
    }
}
