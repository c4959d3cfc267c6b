// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import static org.crdt4j.events.Replicas.DAY;
import static org.crdt4j.events.Replicas.HOUR;
import static org.crdt4j.events.Replicas.LATENESS;
import static org.crdt4j.events.Replicas.START;
import static org.crdt4j.events.Replicas.storedKeys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Test;

final class StockTest {
    private final Replicas world = new Replicas();
    private final Stock stock = at(world.a);
    private final List<String> acted = new ArrayList<>();

    private static Stock at(ReplicaObjects objects) {
        return Stock.of(objects, "stock", LATENESS, DAY);
    }

    private void settleAfter(Duration time) {
        world.pass(time);
        stock.upkeep(world.now, (key, order) -> acted.add(key));
    }

    @Test
    void cancelledOversoldOrder_inventsNoStock() {
        stock.deliver("tea/green", "1", 1, world.ago(9));
        assertEquals(new Stock.Answer(Arrival.NEW, true), stock.order("tea/green", "2", 1, START));
        stock.cancel("tea/green", "2", world.ago(-1));
        assertTrue(stock.order("tea/green", "1", 1, world.ago(5)).isServed());
        assertEquals(new Stock.Answer(Arrival.REPEATED, false), stock.order("tea/green", "2", 1, START));
        settleAfter(HOUR);
        assertEquals(List.of(), acted);
        settleAfter(HOUR);
        assertEquals(
                Optional.of(new Stock.Order("tea/green", "2", 1, START, false, true)), stock.get("tea/green", "2"));
        settleAfter(DAY);
        assertEquals(List.of("stock/tea%2Fgreen/2/oversold"), acted);
        assertEquals(0, stock.available("tea/green"));
        assertEquals(Set.of("", "tea%2Fgreen"), storedKeys(world.a, "stock"));
    }

    @Test
    void settledOrder_canBeCancelledForALimitedTime() {
        stock.deliver("tea", "d", 10, START);
        stock.order("tea", "1", 1, START);
        stock.order("tea", "2", 2, START);
        settleAfter(DAY);
        assertEquals(Arrival.NEW, stock.cancel("tea", "1", world.now));
        assertEquals(Arrival.TOO_LATE, stock.cancel("tea", "2", world.ago(-1)));
        for (int step = 0; step < 4; step++) {
            assertEquals(8, stock.available("tea"));
            settleAfter(HOUR.multipliedBy(12));
        }
    }

    @Test
    void orderOfAReplicaThatWasThoughtGone_stillCounts() {
        stock.deliver("tea", "d", 1, world.ago(9));
        stock.order("tea", "later", 1, START);
        at(world.b).order("tea", "earlier", 1, world.ago(5));
        settleAfter(HOUR.multipliedBy(5));
        world.sync();
        settleAfter(HOUR);
        assertEquals(List.of("stock/tea/later/oversold"), acted);
    }

    @Test
    void clockFarAhead_doesNotCloseTheFuture() {
        stock.deliver("tea", "d", 5, world.ago(1));
        settleAfter(Duration.ofDays(365));
        world.now = START;
        assertEquals(new Stock.Answer(Arrival.NEW, true), stock.order("tea", "1", 1, START));
        assertEquals(Arrival.TOO_LATE, stock.deliver("tea", "d", 5, world.ago(1)));
        assertEquals(4, stock.available("tea"));
    }

    @Test
    void severalBatches_areSettled_andDueActionsStay() {
        stock.deliver("tea", "d", 700, world.ago(3000));
        for (int id = 0; id < 1300; id++) {
            stock.order("tea", "o" + id, 1, world.ago(id / 7));
        }
        world.pass(Duration.ofDays(30));
        stock.upkeep(Instant.MIN, (key, order) -> acted.add(key));
        assertEquals(List.of(), acted);
        stock.upkeep(Instant.MAX, (key, order) -> {
            throw new IllegalStateException("no mail");
        });
        assertEquals(600, stock.dueActions());
        settleAfter(DAY);
        assertEquals(600, Set.copyOf(acted).size());
        assertEquals(0, stock.available("tea"));
    }

    @Test
    void answer_isServedOnlyForTheOrderAsItWasPassed() {
        stock.deliver("tea", "d", 100, world.ago(9));
        stock.order("tea", "o", 2, world.ago(5));
        assertEquals(new Stock.Answer(Arrival.REPEATED, true), stock.order("tea", "o", 2, START));
        assertEquals(new Stock.Answer(Arrival.REPEATED, false), stock.order("tea", "o", 50, START));
        stock.cancel("tea", "o", world.ago(2));
        assertEquals(new Stock.Answer(Arrival.REPEATED, false), stock.order("tea", "o", 2, START));
    }

    @Test
    void adjustment_appliesWhateverTheStockIs() {
        stock.deliver("tea", "d", 10, world.ago(9));
        stock.order("tea", "before", 8, world.ago(5));
        stock.order("tea", "after", 1, START);
        assertEquals(Arrival.NEW, at(world.b).adjust("tea", "d", -5, START));
        assertEquals(Arrival.NEW, stock.adjust("tea", "count", 0, START));
        world.sync();
        assertEquals(Arrival.REPEATED, stock.adjust("tea", "d", -5, START));
        assertEquals(-3, stock.available("tea"));
        settleAfter(DAY.multipliedBy(2));
        assertEquals(List.of("stock/tea/after/oversold"), acted);
        stock.adjust("tea", "found", 4, world.now);
        settleAfter(DAY.multipliedBy(2));
        assertEquals(1, stock.available("tea"));
        assertEquals(Set.of("", "tea"), storedKeys(world.a, "stock"));
    }

    @Test
    void repeatedAdjustment_changesNothing_whateverItsUnits() {
        List<Integer> numbers = List.of(-100, -3, 0, 4);
        numbers.forEach(units -> stock.adjust("tea", "count " + units, units, START));
        world.sync();
        for (Replica replica : world.all) {
            var version = replica.version();
            for (int first : numbers) {
                for (int units : numbers) {
                    String id = "count " + first;
                    assertEquals(Arrival.REPEATED, at(replica).adjust("tea", id, units, START));
                    assertEquals(Arrival.REPEATED, replica.updateAndGet(tx -> at(tx).adjust("tea", id, units, START)));
                    assertEquals(Arrival.REPEATED, at(replica).adjust("tea", id, units, world.ago(-5)));
                }
            }
            assertEquals(-99, at(replica).available("tea"));
            assertEquals(version, replica.version());
        }
    }

    @Test
    void adjustmentsWithOneId_convergeOnTheEarlierOne_andThenOnTheLowerNumberThatIsNotZero() {
        stock.adjust("tea", "count", 0, START);
        at(world.b).adjust("tea", "count", 5, START);
        at(world.c).adjust("tea", "count", 3, START);
        stock.adjust("cups", "count", -7, START);
        assertEquals(Arrival.REPEATED, stock.adjust("cups", "count", 2, world.ago(1)));
        world.sync();
        for (Replica replica : world.all) {
            assertEquals(3, at(replica).available("tea"));
            assertEquals(2, at(replica).available("cups"));
        }
    }

    @Test
    void servedOrder_isShippedOnce_unlessItIsCancelled() {
        stock.deliver("tea", "d", 3, world.ago(9));
        List.of("1", "2", "3", "4").forEach(id -> stock.order("tea", id, 1, START));
        stock.cancel("tea", "2", world.ago(-1));
        for (int hours = 0; hours < 30; hours++) {
            for (Replica replica : world.all) {
                world.sync();
                at(replica)
                        .withShipments((key, order) -> acted.add(key))
                        .upkeep(world.now, (key, order) -> acted.add(key));
            }
            assertEquals(
                    hours < 2 ? List.of() : List.of("stock/tea/4/oversold", "stock/tea/1/served", "stock/tea/3/served"),
                    acted);
            world.pass(HOUR);
        }
        assertEquals(Set.of("", "tea"), storedKeys(world.a, "stock"));
    }

    @Test
    void shipments_run_althoughTheResultOfWithShipmentsIsDropped() {
        List<String> shipped = new ArrayList<>();
        stock.withShipments((_, order) -> shipped.add(order.id()));
        stock.deliver("tea", "d", 5, world.ago(9));
        stock.order("tea", "o", 2, START);
        world.pass(HOUR.multipliedBy(2));
        stock.upkeep(world.now, (key, _) -> acted.add(key));
        assertEquals(List.of("o"), shipped);
    }

    @Test
    void dueShipment_outlastsItsOrder_andEndsWithACancellation() {
        Stock failing = at(world.a).withShipments((key, order) -> {
            throw new IllegalStateException("no carrier");
        });
        stock.deliver("tea", "d", 5, world.ago(9));
        List.of("kept", "cancelled").forEach(id -> stock.order("tea", id, 2, START));
        world.pass(HOUR.multipliedBy(2));
        failing.upkeep(world.now, (key, order) -> acted.add(key));
        assertEquals(List.of(0, 2), List.of(stock.dueActions(), failing.dueActions()));
        stock.cancel("tea", "cancelled", world.now);
        failing.upkeep(world.now, (key, order) -> acted.add(key));
        settleAfter(DAY.multipliedBy(9));
        List<Stock.Order> shipped = new ArrayList<>();
        stock.withShipments((key, order) -> shipped.add(order)).upkeep(world.now, (key, order) -> acted.add(key));
        assertEquals(List.of(new Stock.Order("tea", "kept", 2, START, true, false)), shipped);
        assertEquals(List.of(), acted);
        assertEquals(3, stock.available("tea"));
    }

    @Test
    void articlesAndUnsettledOrders_comeInPages() {
        List.of("b/1", "a", "c").forEach(article -> stock.deliver(article, "d", 1, world.ago(9)));
        stock.order("a", "settled", 1, START);
        world.pass(HOUR.multipliedBy(2));
        List.of("c", "b/1", "a").forEach(article -> stock.order(article, "o.1", 1, world.now));
        stock.order("c", "cancelled", 1, world.ago(-5));
        stock.cancel("c", "cancelled", world.ago(-6));
        assertEquals(List.of("a", "b/1"), stock.articles("", 2));
        assertEquals(List.of("c"), stock.articles("b/1", 2));
        List<Stock.Order> first = stock.unsettled(world.now, "", 2);
        assertEquals(
                List.of(
                        new Stock.Order("a", "o.1", 1, world.now, false, false),
                        new Stock.Order("b/1", "o.1", 1, world.now, true, false)),
                first);
        assertEquals(
                List.of(stock.get("c", "o.1").orElseThrow()),
                stock.unsettled(world.now, first.get(1).cursor(), 2));
        assertEquals(4, stock.unsettled(START, "", 9).size());
        stock.delete();
        assertEquals(List.of(), stock.articles("", 2));
    }

    @Test
    void manyArticles_areFoldedInFewUpdates() {
        for (int article = 0; article < 600; article++) {
            stock.deliver("sku" + article, "d", article + 1, START);
        }
        settleAfter(HOUR);
        List<byte[]> updates = new ArrayList<>();
        world.a.onPush(updates::add);
        settleAfter(DAY.multipliedBy(2));
        assertEquals(3, updates.size());
        assertEquals(601, storedKeys(world.a, "stock").size());
        assertEquals(600, stock.available("sku599"));
    }
}
