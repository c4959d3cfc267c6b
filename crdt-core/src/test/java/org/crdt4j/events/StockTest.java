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
}
