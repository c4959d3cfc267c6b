// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.replica.rights.RightsRequests;
import org.junit.jupiter.api.Test;

/** A replica without rights gets those of others, if it asks. */
final class RightsRequestsTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(40);

    private final Replica eu = Replica.builder("eu").open();
    private final Replica us = Replica.builder("us").open();
    private final Replica asia = Replica.builder("asia").open();

    /** Each change arrives at once, on the thread that makes it. */
    private static void link(Replica one, Replica other) {
        one.onPush(other::receive);
        other.onPush(one::receive);
        Talk.exchange(one, other);
    }

    private static ReplicatedBoundedCounter stock(Replica replica) {
        return replica.boundedCounter("stock of tea");
    }

    private static void assertRights(long rights, Replica replica) {
        assertEquals(BigInteger.valueOf(rights), stock(replica).ownRights(), replica::name);
    }

    @Test
    void rights_comeFromTheRichestFirst() throws InterruptedException {
        stock(us).increment(5);
        stock(asia).increment(3);
        link(eu, us);
        link(eu, asia);
        link(us, asia);

        assertTrue(stock(eu).requestRights(4, LONG));
        assertRights(4, eu);
        assertRights(1, us);
        assertRights(3, asia);

        assertTrue(stock(eu).requestRights(8, LONG), "from both");
        stock(eu).decrement(8);
        assertEquals(0, stock(asia).value());
    }

    @Test
    void request_leavesNothingBehind() throws InterruptedException {
        stock(us).increment(5);
        link(eu, us);
        assertTrue(stock(eu).requestRights(2, LONG));
        long events = us.stats().localEvents();
        eu.counter("other").increment();
        assertEquals(events, us.stats().localEvents(), "a request is answered once");
        assertEquals(List.of("other", "stock of tea"), List.copyOf(us.names()));
        assertEquals(
                Set.of(),
                eu.state().objects().find(RightsRequests.OBJECT).orElseThrow().hold(Crdt::value));
    }

    @Test
    void enoughRights_costNoMessage() throws InterruptedException {
        stock(eu).increment(2);
        long events = eu.stats().localEvents();
        assertTrue(stock(eu).requestRights(2, LONG));
        assertTrue(stock(eu).requestRights(0, Duration.ZERO));
        assertFalse(stock(eu).requestRights(3, LONG), "there are not so many anywhere");
        assertEquals(events, eu.stats().localEvents());
    }

    /** Like a peer that is away, or of a release that does not know requests. */
    @Test
    void silentReplica_isPassedOver() throws InterruptedException {
        stock(us).increment(9);
        stock(asia).increment(3);
        Talk.exchange(eu, us);
        link(eu, asia);
        assertTrue(stock(eu).requestRights(3, LONG));
        assertRights(3, eu);
        assertRights(9, us);
        assertFalse(stock(eu).requestRights(4, SHORT));
        Talk.exchange(eu, us);
        assertRights(9, us);
    }

    @Test
    void requestWhoseAuthorHasEnded_isNotAnsweredLater() {
        Instant[] now = {Instant.ofEpochSecond(1_000_000)};
        Replica late = Replica.builder("late").time(() -> now[0]).open();
        Replica gone = Replica.builder("gone").time(() -> now[0]).open();
        stock(late).increment(5);
        Talk.exchange(late, gone);
        byte[][] request = new byte[1][];
        gone.onPush(message -> request[0] = request[0] == null ? message : request[0]);
        assertFalse(assertTimely(() -> stock(gone).requestRights(1, SHORT)));
        now[0] = now[0].plusSeconds(3600);
        late.receive(request[0]);
        assertRights(5, late);
    }

    private interface Waiting {
        boolean get() throws InterruptedException;
    }

    private static boolean assertTimely(Waiting waiting) {
        try {
            return waiting.get();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void requestsThatCannotBeMade_areRefused() {
        assertThrows(IllegalArgumentException.class, () -> stock(eu).requestRights(-1, LONG));
        assertThrows(
                IllegalStateException.class,
                () -> eu.updateAndGet(
                        tx -> assertTimely(() -> tx.boundedCounter("stock").requestRights(1, LONG))));
        stock(eu).increment(1);
        eu.close();
        assertThrows(IllegalStateException.class, () -> stock(eu).requestRights(1, LONG));
    }
}
