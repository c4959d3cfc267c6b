// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.crdt4j.examples.console.Captured;
import org.crdt4j.examples.fleet.LocalSites;
import org.crdt4j.examples.input.Table;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReservingRegionTest {

    @TempDir
    Path directory;

    private final Replica east = Replica.builder("east").open();
    private final Replica west = Replica.builder("west").open();
    private final ReservingRegion eastern = new ReservingRegion(east);
    private final ReservingRegion western = new ReservingRegion(west);

    private void meet() {
        east.deltasSince(west.version()).forEach(west::receive);
        west.deltasSince(east.version()).forEach(east::receive);
    }

    @Test
    void unitsPromisedTwice_goToTheEarlierSale() {
        eastern.open(Map.of("A", 5L));
        meet();
        assertTrue(western.book(2, "A", -4), "as far as the west knows");
        assertTrue(eastern.book(1, "A", -3), "as far as the east knows");
        assertFalse(eastern.book(3, "A", -9), "nobody would promise that");
        meet();
        assertEquals(new ArticleSales(5, 2, 1, 1, 1, 4), eastern.articles().get("A"));
        assertEquals(eastern.articles(), western.articles());
    }

    @Test
    void compensation_isOwedOnceWhoeverNoticesIt() {
        eastern.open(Map.of("A", 5L));
        meet();
        western.book(2, "A", -4);
        eastern.book(1, "A", -3);
        meet();
        eastern.compensate();
        western.compensate();
        western.compensate();
        meet();
        eastern.compensate();
        assertEquals(List.of(4L), List.copyOf(eastern.compensations().values()));
        assertEquals(eastern.compensations(), western.compensations());
    }

    @Test
    void returnedUnits_canBeSoldAgain() {
        eastern.open(Map.of("A", 1L, "B", 0L));
        assertTrue(eastern.book(1, "A", -1));
        assertFalse(eastern.book(2, "A", -1));
        assertTrue(eastern.book(3, "A", 1));
        assertTrue(eastern.book(4, "A", -1));
        assertFalse(eastern.book(5, "B", -1));
        assertTrue(eastern.book(6, "B", 0));
        assertEquals(new ArticleSales(1, 0, 2, 1, 0, 0), eastern.articles().get("A"));
        assertEquals(Map.of(), eastern.compensations());
    }

    @Test
    void customerWhoWasSentAway_getsNothingWhenAnEarlierReturnComesLate() {
        eastern.open(Map.of("A", 1L));
        meet();
        assertTrue(eastern.book(1, "A", -1));
        assertTrue(western.book(2, "A", 2), "a return that the east does not know of");
        assertFalse(eastern.book(3, "A", -2));
        meet();
        assertEquals(new ArticleSales(1, 2, 1, 1, 0, 0), eastern.articles().get("A"));
        assertTrue(western.book(4, "A", -2), "the units are still there for others");
        meet();
        assertEquals(eastern.articles(), western.articles());
        assertEquals(Map.of(), eastern.compensations());
        assertEquals(Set.of(3L), western.refused("A"));
    }

    /**
     * Computes the final stock and the sales served, refused and compensated per article, by applying all sales except the refused ones in
     * order.
     */
    private static Map<List<String>, List<String>> truth(List<Movement> movements, Set<List<String>> refused) {
        Map<String, long[]> counts = new TreeMap<>();
        OpeningStock.of(movements).forEach((sku, opening) -> counts.put(sku, new long[] {opening, 0, 0, 0}));
        for (int number = 0; number < movements.size(); number++) {
            Movement movement = movements.get(number);
            long[] count = counts.get(movement.sku());
            boolean isSale = movement.units() < 0;
            if (refused.contains(List.of(movement.sku(), Integer.toString(number)))) {
                count[2]++;
            } else if (count[0] + movement.units() >= 0) {
                count[0] += movement.units();
                count[1] += isSale ? 1 : 0;
            } else {
                count[3]++;
            }
        }
        Map<List<String>, List<String>> truth = new HashMap<>();
        counts.forEach((sku, count) -> truth.put(
                List.of(sku), Arrays.stream(count).mapToObj(Long::toString).toList()));
        return truth;
    }

    @Test
    @Tag("long")
    void recordedMovements_areDecidedAsIfAllPromisedHadBeenSoldInOnePlace() throws Exception {
        var out = new Captured();
        var err = new Captured();
        List<Movement> movements = GroundTruth.WHOLE.movements().subList(0, 3_000);
        var job = WarehouseCommand.reservingJob(directory, LocalSites.starter(ReservingSite::new));
        assertEquals(0, WarehouseCommand.runReserving(movements, job, out, err), out.toString() + err);
        Set<List<String>> refused = Table.read(directory.resolve("refused.csv"), List.of("sku", "sale"), List.of())
                .rows()
                .keySet();
        Map<List<String>, List<String>> decided = Table.read(
                        directory.resolve("sales.csv"),
                        List.of("sku"),
                        List.of("final_stock", "served", "refused", "compensated"))
                .rows();
        Map<List<String>, List<String>> truth = truth(movements, refused);
        assertEquals(truth.keySet(), decided.keySet());
        decided.forEach((sku, row) -> assertEquals(truth.get(sku), row, sku.toString()));
        long compensated = decided.values().stream()
                .mapToLong(row -> Long.parseLong(row.get(3)))
                .sum();
        Table noted = Table.read(directory.resolve("compensations.csv"), List.of("compensation"), List.of("units"));
        assertTrue(compensated > 0, "the cut makes some");
        assertFalse(refused.isEmpty());
        assertEquals(compensated, noted.rows().size());
    }
}
