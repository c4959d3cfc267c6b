// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.junit.jupiter.api.Test;

/** Events that arrive late, or from a peer that has missed some, cost what they change. */
class LateEventCostsTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int EVENTS = 21;

    private static ReplicaContext context(long replica) {
        return ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH));
    }

    private static HybridTimestamp at(int millis) {
        return HybridTimestamp.of(millis, 0);
    }

    /* the median, since the first event may build an index */
    private static long allocatedBy(IntConsumer event) {
        return IntStream.range(0, EVENTS)
                .mapToLong(number -> {
                    long before = THREADS.getCurrentThreadAllocatedBytes();
                    event.accept(number);
                    return THREADS.getCurrentThreadAllocatedBytes() - before;
                })
                .sorted()
                .toArray()[EVENTS / 2];
    }

    private static void assertLogarithmic(IntFunction<IntConsumer> eventsAtSize) {
        long small = allocatedBy(eventsAtSize.apply(250));
        long large = allocatedBy(eventsAtSize.apply(5_000));
        assertTrue(large < 3 * small, () -> small + " bytes grew to " + large);
    }

    @Test
    void lateReservation_costsTheDecisionThatItReverses() {
        assertLogarithmic(size -> {
            Reservations ledger = new Reservations(context(1));
            ledger.restock(size, at(0));
            IntStream.range(0, size).forEach(number -> ledger.reserve(1, at(1_000 + number)));
            List<Reservation> changed = new ArrayList<>();
            ledger.observe(change -> changed.addAll(change.changed()));
            Reservations peer = new Reservations(context(2));
            return number -> {
                ledger.join(peer.reserve(1, at(1 + number)));
                assertEquals(number + 1, changed.size());
            };
        });
    }

    @Test
    void latePost_inADeltaThatIsNotPartial_costsItsOwnPlace() {
        assertLogarithmic(size -> {
            CausalLog<Integer> log = new CausalLog<>(context(1));
            IntStream.range(0, size).forEach(number -> log.append(number, at(1_000 + number)));
            List<Integer> positions = new ArrayList<>();
            log.observe(change -> change.inserted().forEach(placed -> positions.add(placed.position())));
            CausalLog<Integer> peer = new CausalLog<>(context(2));
            return number -> {
                Causal<LogStore<Integer>> post = peer.append(number, at(number));
                log.join(new Causal<>(post.store().since(DotCover.NONE), post.context()));
                assertEquals(number, positions.get(number));
            };
        });
    }

    @Test
    void emptyLog_sharesAWholeStateWithItsOrder() {
        assertLogarithmic(size -> {
            CausalLog<Integer> log = new CausalLog<>(context(1));
            IntStream.range(0, size).forEach(log::append);
            return number -> {
                CausalLog<Integer> copy = new CausalLog<>(context(2));
                copy.join(log.state());
                copy.append(number);
                assertEquals(size + 1, copy.size());
            };
        });
    }
}
