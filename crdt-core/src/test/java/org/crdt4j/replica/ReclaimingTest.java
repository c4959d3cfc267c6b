// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rights of a replica that is gone go to another one, once. */
final class ReclaimingTest {

    private final Replica eu = replica(1);
    private final Replica us = replica(2);
    private final Replica gone = replica(3);

    private static Replica replica(long id) {
        return Replica.builder("site-" + id).id(ReplicaId.of(id)).open();
    }

    private static ReplicatedBoundedCounter stock(Replica replica) {
        return replica.boundedCounter("stock");
    }

    private static BigInteger big(long number) {
        return BigInteger.valueOf(number);
    }

    @BeforeEach
    void goneHasTen() {
        stock(gone).increment(10);
        Talk.among(eu, us, gone);
    }

    @Test
    void oneCall_takesTheRightsOfAllCounters() {
        gone.boundedCounter("seats").increment(2);
        Talk.among(eu, gone);
        eu.retire(gone.id());
        assertEquals(Map.of("stock", big(10), "seats", big(2)), eu.reclaimRights(gone.id()));
        assertEquals(Map.of(eu.id(), big(10), gone.id(), big(0)), stock(eu).rights());
        assertEquals(Map.of(), eu.reclaimRights(gone.id()));
        stock(eu).decrement(10);
        Talk.among(eu, us);
        assertEquals(0, stock(us).value());
        assertEquals(Map.of(), us.reclaimRights(gone.id()));
    }

    @Test
    void twoOperators_reclaimOnce() {
        eu.reclaimRights(gone.id());
        us.reclaimRights(gone.id());
        Talk.among(eu, us);
        assertEquals(
                Map.of(eu.id(), big(10), us.id(), big(0), gone.id(), big(0)),
                stock(us).rights());
        assertThrows(InsufficientRightsException.class, stock(us)::decrement);
        assertEquals(Map.of(), stock(eu).overdrafts());
    }

    @Test
    void twoOperatorsWithOneHeir_cannotSpendTwice() {
        assertEquals(big(10), stock(eu).reclaimRights(gone.id(), us.id()));
        assertEquals(big(10), stock(us).reclaimRights(gone.id(), us.id()));
        assertEquals(big(0), stock(eu).ownRights());
        stock(us).decrement(10);
        Talk.among(eu, us);
        assertEquals(big(0), stock(us).ownRights());
        assertEquals(Map.of(), stock(eu).overdrafts());
    }

    @Test
    void operatorWhoLostAndHasSpent_isOverdrawn() {
        eu.reclaimRights(gone.id());
        us.reclaimRights(gone.id());
        stock(us).decrement(3);
        Talk.among(eu, us);
        assertEquals(Map.of(us.id(), big(3)), stock(eu).overdrafts());
        assertEquals(big(7), stock(eu).ownRights());
    }

    @Test
    void replicaThatReturnsHavingSpent_isReported_andTheHeirHasLess() {
        eu.reclaimRights(gone.id());
        stock(gone).decrement(4);
        Talk.among(eu, us, gone);
        for (Replica replica : List.of(eu, us, gone)) {
            assertEquals(Map.of(gone.id(), big(4)), stock(replica).overdrafts());
            Invariants.check(replica);
        }
        assertEquals(big(6), stock(eu).ownRights());
        assertEquals(big(0), stock(gone).ownRights());

        stock(eu).transfer(4, gone.id());
        assertEquals(Map.of(), stock(eu).overdrafts());
        assertEquals(big(6), stock(eu).ownRights());
    }

    @Test
    void oversoldCounter_showsZeroAndTheOverdraft() {
        eu.reclaimRights(gone.id());
        stock(eu).decrement(10);
        stock(gone).decrement(4);
        Talk.among(eu, gone);
        assertEquals(0, stock(eu).value());
        assertEquals(Map.of(gone.id(), big(4)), stock(eu).overdrafts());
    }

    @Test
    void replicaUnderANewIdentity_reclaimsItsOldRights() {
        Storage storage = new InMemoryStorage();
        ReplicaId first = ReplicaId.of(9);
        try (Replica before = Replica.builder("shop").id(first).storage(storage).open()) {
            stock(before).increment(5);
        }
        ReplicaId second = first.nextIncarnation();
        ReplicaBuilder after =
                Replica.builder("shop").id(second.nextIncarnation()).storage(storage);
        try (Replica shop = after.open()) {
            assertEquals(Map.of("stock", big(5)), shop.reclaimRights(second));
        }
        try (Replica shop = after.open()) {
            assertEquals(big(5), stock(shop).ownRights());
        }
    }

    @Test
    void ownRights_areNotReclaimed() {
        assertThrows(IllegalArgumentException.class, () -> gone.reclaimRights(gone.id()));
        assertThrows(IllegalArgumentException.class, () -> stock(gone).reclaimRights(gone.id(), eu.id()));
        assertThrows(IllegalArgumentException.class, () -> stock(eu).reclaimRights(gone.id(), gone.id()));
        assertEquals(big(10), stock(gone).ownRights());
    }

    /** Anybody reclaims from anybody, gone or not. */
    @Test
    void rightsBeyondTheValue_areAlwaysReported() {
        for (int seed = 0; seed < Scale.of(100); seed++) {
            Random random = new Random(seed);
            List<Replica> all = LongStream.rangeClosed(1, 4)
                    .mapToObj(ReclaimingTest::replica)
                    .toList();
            long balance = 0;
            for (int step = 0; step < 40; step++) {
                Replica one = all.get(random.nextInt(4));
                balance += step(one, all.get((all.indexOf(one) + 1 + random.nextInt(3)) % 4), random);
            }
            all.forEach(one -> all.forEach(other -> Talk.exchange(one, other)));
            ReplicatedBoundedCounter stock = stock(all.get(0));
            long rights = sum(stock.rights().values());
            long overdrafts = sum(stock.overdrafts().values());
            assertTrue(rights >= balance && rights - overdrafts <= balance, "seed " + seed);
            for (Replica each : all) {
                assertEquals(stock.rights(), stock(each).rights(), "seed " + seed);
                assertEquals(stock.overdrafts(), stock(each).overdrafts(), "seed " + seed);
            }
        }
    }

    /* returns the change of the value */
    private static long step(Replica one, Replica other, Random random) {
        long some = random.nextLong(stock(one).ownRights().longValue() + 1);
        switch (random.nextInt(6)) {
            case 0 -> {
                stock(one).increment(5);
                return 5;
            }
            case 1 -> {
                stock(one).decrement(some);
                return -some;
            }
            case 2 -> stock(one).transfer(some, other.id());
            case 3 -> one.reclaimRights(other.id());
            default -> Talk.exchange(one, other);
        }
        return 0;
    }

    private static long sum(Collection<BigInteger> numbers) {
        return numbers.stream().mapToLong(BigInteger::longValueExact).sum();
    }
}
