// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.replica.TablesSimulationTest.Card;

/** The indexes and the live pages of one replica in {@link TablesSimulationTest}, which are compared with a scan of the records. */
final class CardIndexes {

    private static final Comparator<Card> BY_VOTES =
            Comparator.comparingInt(Card::votes).reversed();
    private static final List<String> KEYS = List.of("l0", "l1", "l2");

    /** An index beside the functions that a scan applies. They throw for the cards that are to be unreadable. */
    private record View(
            TableIndex<Integer, String, Card> index, Function<Card, Collection<String>> keys, Comparator<Card> order) {

        List<Map.Entry<Integer, Card>> scan(Map<Integer, Card> cards, String key) {
            return cards.entrySet().stream()
                    .filter(card -> isReadable(card.getValue())
                            && keys.apply(card.getValue()).contains(key))
                    .sorted(Map.Entry.<Integer, Card>comparingByValue(order).thenComparing(Map.Entry.comparingByKey()))
                    .toList();
        }

        boolean isReadable(Card card) {
            try {
                return keys.apply(card) != null;
            } catch (ArithmeticException _) {
                return false;
            }
        }
    }

    private record Page(
            View view, String key, int limit, List<List<Map.Entry<Integer, Card>>> calls, Subscription subscription) {}

    private final ReplicatedTable<Integer, Card> table;
    private final Random random;
    private final List<View> views = new ArrayList<>();
    private final List<Page> pages = new ArrayList<>();

    CardIndexes(ReplicatedTable<Integer, Card> table, Random random) {
        this.table = table;
        this.random = random;
        views.add(newView());
    }

    private static String classOf(Card card) {
        if (card.rank() % 7 == 6) {
            throw new ArithmeticException("this rank has no class");
        }
        return KEYS.get(card.rank() % KEYS.size());
    }

    private View newView() {
        Function<Card, Collection<String>> oneKey = card -> List.of(classOf(card));
        return switch (random.nextInt(4)) {
            case 0 -> new View(table.index(CardIndexes::classOf), oneKey, (_, _) -> 0);
            case 1 -> new View(table.index(CardIndexes::classOf, BY_VOTES), oneKey, BY_VOTES);
            case 2 -> new View(table.indexEach(Card::labels), Card::labels, (_, _) -> 0);
            default -> new View(table.indexEach(Card::labels, BY_VOTES), Card::labels, BY_VOTES);
        };
    }

    private <T> T any(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    private static List<Map.Entry<Integer, Card>> withIds(IndexedRecords<Integer, Card> records) {
        return IntStream.range(0, records.size())
                .mapToObj(at -> Map.entry(records.ids().get(at), records.get(at)))
                .toList();
    }

    /** Adds or drops an index or a live page. */
    void vary() {
        switch (random.nextInt(6)) {
            case 0 -> {
                views.addFirst(newView());
                views.subList(Math.min(3, views.size()), views.size()).clear();
            }
            case 1 -> {
                if (!pages.isEmpty()) {
                    pages.removeFirst().subscription.close();
                }
            }
            default -> {
                View view = any(views);
                String key = any(KEYS);
                int limit = 1 + random.nextInt(12);
                List<List<Map.Entry<Integer, Card>>> calls = new ArrayList<>();
                Subscription subscription = view.index.onChange(key, limit, page -> calls.add(withIds(page)));
                pages.add(new Page(view, key, limit, calls, subscription));
            }
        }
    }

    /** Compares the listing and one index with a scan, at the replica or in a transaction. The other indexes fall behind. */
    void checkReads(ReplicaObjects objects, Map<Integer, Card> scanned) {
        assertEquals(List.copyOf(scanned.keySet()), table.within(objects).ids());
        assertEquals(scanned.size(), table.size());
        for (int id : table.within(objects).remains()) {
            assertFalse(scanned.containsKey(id), id + " is a record and a remainder");
        }
        View view = any(views);
        TableIndex<Integer, String, Card> index = random.nextBoolean() ? view.index : view.index.within(objects);
        String key = any(KEYS);
        assertEquals(view.scan(scanned, key), withIds(index.get(key)));
        assertEquals(
                scanned.keySet().stream()
                        .filter(id -> !view.isReadable(scanned.get(id)))
                        .toList(),
                index.unreadable());
    }

    /** Checks the pages, once all listeners have been called. */
    void checkPages(Map<Integer, Card> scanned) {
        for (Page page : pages) {
            assertEquals(
                    page.view.scan(scanned, page.key).stream().limit(page.limit).toList(), page.calls.getLast());
            for (int call = 1; call < page.calls.size(); call++) {
                assertNotEquals(page.calls.get(call - 1), page.calls.get(call));
            }
        }
    }
}
