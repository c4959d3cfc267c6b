// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sale requests the rights that it lacks, and uses them. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class TakeTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private final Replica eu = replica(1);
    private final Replica us = replica(2);

    /* The ticker stands still, so a busy machine does not shorten a search. */
    private static Replica replica(long id) {
        return Replica.builder("r" + id).id(ReplicaId.of(id)).ticker(() -> 0).open();
    }

    private static ReplicatedBoundedCounter stock(Replica replica) {
        return replica.boundedCounter("stock");
    }

    private void link() {
        Talk.exchange(eu, us);
        eu.onPush(us::receive);
        us.onPush(eu::receive);
    }

    private Replica cutOffWith(long id, long rights) {
        Replica away = replica(id);
        stock(away).increment(rights);
        Talk.exchange(eu, away);
        return away;
    }

    /* Returns when the sale waits or has ended. */
    private static Future<TakeResult> begin(Replica replica, long amount) {
        FutureTask<TakeResult> sale = new FutureTask<>(() -> stock(replica).take(amount, LONG));
        Thread thread = new Thread(sale);
        thread.start();
        while (thread.getState() != Thread.State.TIMED_WAITING && !sale.isDone()) {
            Thread.onSpinWait();
        }
        return sale;
    }

    @Test
    void result_saysWhatHasRunOut() throws InterruptedException {
        stock(us).increment(5);
        cutOffWith(3, 2);
        link();
        assertEquals(TakeResult.TAKEN, stock(eu).take(4, LONG));
        assertEquals(TakeResult.SOLD_OUT, stock(eu).take(4, LONG));
        assertEquals(TakeResult.TIMED_OUT, stock(eu).take(3, Duration.ofMillis(20)));
        assertEquals(TakeResult.TAKEN, stock(eu).take(0, Duration.ZERO));
        assertEquals(3, stock(us).value());
    }

    @Test
    void callsThatCannotWork_areRefused() {
        eu.set("tags").add("new");
        assertThrows(IllegalArgumentException.class, () -> stock(eu).take(-1, LONG));
        assertThrows(
                IllegalArgumentException.class, () -> eu.boundedCounter("tags").take(1, LONG));
        eu.update(tx -> assertThrows(
                IllegalStateException.class, () -> tx.boundedCounter("stock").take(1, LONG)));
        eu.close();
        assertThrows(IllegalStateException.class, () -> stock(eu).take(1, LONG));
    }

    @Test
    void requestWhoseRightsAnotherThreadHasUsed_asksAgain() throws InterruptedException {
        stock(us).increment(10);
        Talk.exchange(eu, us);
        eu.onPush(us::receive);
        us.onPush(message -> {
            eu.receive(message);
            if (stock(eu).ownRights().signum() > 0 && stock(eu).value() > 7) {
                stock(eu).decrement();
            }
        });
        assertTrue(stock(eu).requestRights(1, LONG));
        assertEquals(7, stock(eu).value());
    }

    @Test
    void ownersThatHaveNotAnswered_areAskedOnlyIfTheOthersHaveTooFew() throws Exception {
        stock(us).increment(5);
        List<Replica> away =
                IntStream.range(3, 9).mapToObj(id -> cutOffWith(id, 100)).toList();
        link();
        assertEquals(TakeResult.TAKEN, stock(eu).take(1, Duration.ofMillis(40)));
        for (int sale = 0; sale < 4; sale++) { // the time allows only one round
            assertEquals(TakeResult.TAKEN, stock(eu).take(1, Duration.ofNanos(1)));
        }
        Future<TakeResult> last = begin(eu, 1);
        while (!last.isDone()) {
            Talk.exchange(eu, away.get(5));
        }
        assertEquals(TakeResult.TAKEN, last.get());
    }

    @Test
    void largeSaleThatNeedsASilentOwner_doesNotHoldUpSmallOnes() throws Exception {
        stock(eu).increment(2);
        cutOffWith(3, 100);
        assertEquals(TakeResult.TIMED_OUT, stock(eu).take(102, Duration.ofMillis(4)));
        Future<TakeResult> large = begin(eu, 102);
        assertEquals(TakeResult.TAKEN, stock(eu).take(1, LONG));
        assertEquals(TakeResult.SOLD_OUT, large.get());
    }

    @Test
    void twoReplicasThatNeedEachOthersRights_sellOnce() throws Exception {
        stock(eu).increment(3);
        stock(us).increment(3);
        Talk.exchange(eu, us);
        Future<TakeResult> first = begin(eu, 5);
        Future<TakeResult> second = begin(us, 5);
        while (!first.isDone() || !second.isDone()) { // the messages always cross
            var toUs = eu.deltasSince(us.version());
            us.deltasSince(eu.version()).forEach(eu::receive);
            toUs.forEach(us::receive);
        }
        assertEquals(Set.of(TakeResult.TAKEN, TakeResult.SOLD_OUT), Set.of(first.get(), second.get()));
    }

    @Test
    void replicaThatWaitsForItsFirstData_isNotSoldOut() throws InterruptedException {
        Subscription waiting = eu.parts().succession().hasDataWhen(() -> false);
        assertEquals(TakeResult.TIMED_OUT, stock(eu).take(1, Duration.ofMillis(4)));
        waiting.close();
        assertEquals(TakeResult.SOLD_OUT, stock(eu).take(1, LONG));
    }

    @Test
    void interruptedSale_withdrawsItsRequest() {
        Replica away = cutOffWith(3, 5);
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> stock(eu).take(1, LONG));
        Talk.exchange(eu, away);
        assertEquals(5, stock(away).ownRights().intValue());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void requestThatFoundNoRights_getsLaterOnesOnlyWhileItsAuthorMayStillWait(int seconds) throws InterruptedException {
        Instant[] now = {Instant.now()};
        Replica owner = Replica.builder("owner").time(() -> now[0]).open();
        stock(owner).increment(1);
        Talk.exchange(eu, owner);
        stock(owner).decrement();
        List<byte[]> sent = new ArrayList<>();
        eu.onPush(sent::add);
        assertEquals(TakeResult.TIMED_OUT, stock(eu).take(1, Duration.ofNanos(1)));
        owner.receive(sent.get(0));

        now[0] = now[0].plusSeconds(seconds);
        stock(owner).increment(1);
        Talk.exchange(owner, us);

        assertEquals(seconds == 1 ? 0 : 1, stock(owner).ownRights().intValue());
    }
}
