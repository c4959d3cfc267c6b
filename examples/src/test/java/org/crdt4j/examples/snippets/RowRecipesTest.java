// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

/** Follows the manual's advice for rows many times in succession. */
final class RowRecipesTest {

    private static final Codec CODEC = Codec.standard();

    @Test
    void repeatedLogins_keepAllItems() {
        var carts = CODEC.column(AddWinsSet.<String>type(), "eu-database");
        byte[] usersRow = null;
        byte[] guestsRow = null;
        for (String item : List.of("tea", "milk", "salt")) {
            guestsRow = carts.update(guestsRow, cart -> cart.add(item));
            // snippet: embedding-guest
            Set<String> chosen = carts.read(guestsRow).value();
            usersRow = carts.update(usersRow, cart -> cart.addAll(chosen));
            guestsRow = carts.update(guestsRow, cart -> cart.clear());
            // end
        }
        assertEquals(Set.of("tea", "milk", "salt"), carts.read(usersRow).value());
        assertEquals(1, carts.read(usersRow).version().size());
    }

    /** One of two regions. It keeps all its rows, so that they can arrive late. */
    private static final class Region {
        final Column<CounterMap<Integer>> carts;
        final List<byte[]> rows = new ArrayList<>();

        Region(String name) {
            carts = CODEC.column(CounterMap.type(), name);
            rows.add(carts.copy(null));
        }

        byte[] row(int age) {
            return rows.get(Math.max(0, rows.size() - 1 - age));
        }

        void change(Consumer<CounterMap<Integer>> change) {
            rows.add(carts.update(row(0), change));
        }

        void merge(byte[] peersRow) {
            rows.add(carts.merge(row(0), peersRow));
        }

        void mergeAndCompact(byte[] peersRow) {
            byte[] row = row(0);
            // snippet: embedding-compact
            var seenByBoth = carts.read(peersRow).version();
            row = carts.update(carts.merge(row, peersRow), cart -> cart.compact(seenByBoth));
            // end
            rows.add(row);
        }

        Object value() {
            return carts.read(row(0)).value();
        }
    }

    @Test
    void compactionOfTwoCopies_changesNoValue() {
        for (int seed = 0; seed < 5; seed++) {
            Random random = new Random(seed);
            List<Region> compacted = List.of(new Region("eu"), new Region("us"));
            List<Region> twins = List.of(new Region("eu"), new Region("us"));
            for (int step = 0; step < 300; step++) {
                int at = random.nextInt(2);
                int product = step / 10 + random.nextInt(3);
                if (random.nextBoolean()) {
                    Consumer<CounterMap<Integer>> change =
                            random.nextBoolean() ? cart -> cart.increment(product) : cart -> cart.remove(product);
                    compacted.get(at).change(change);
                    twins.get(at).change(change);
                } else {
                    int age = random.nextInt(8);
                    compacted.get(at).mergeAndCompact(compacted.get(1 - at).row(age));
                    twins.get(at).merge(twins.get(1 - at).row(age));
                }
                assertEquals(twins.get(at).value(), compacted.get(at).value(), "seed " + seed + ", step " + step);
            }
            for (int turn = 0; turn < 6; turn++) {
                compacted
                        .get(turn % 2)
                        .mergeAndCompact(compacted.get(1 - turn % 2).row(0));
                compacted.get(turn % 2).change(CounterMap::clear);
            }
            assertTrue(compacted.get(0).row(0).length < 100, "seed " + seed);
        }
    }

    @Test
    void rollingChangeToAColumn_addsOneIdentity() {
        var visits = CODEC.column(PnCounter.type(), "eu-database");
        byte[] row = CODEC.save(new PnCounter());
        for (int request = 0; request < 300; request++) {
            boolean isSecondDeployment = request % 3 == 2;
            if (isSecondDeployment || visits.identityOf(row).isPresent()) {
                row = visits.update(row, PnCounter::increment);
            } else {
                PnCounter loaded = CODEC.load(PnCounter.type(), row, ReplicaId.of(1));
                loaded.increment();
                row = CODEC.save(loaded);
            }
        }
        assertEquals(300, visits.read(row).value());
        assertEquals(2, visits.read(row).state().ups().replicas().size());
    }
}
