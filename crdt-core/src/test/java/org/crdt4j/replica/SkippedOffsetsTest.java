// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.SourceId;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counters pass the holes of a log, and a replica names those at which it has stopped. */
final class SkippedOffsetsTest {

    private static final SourcePartition SALES = new SourcePartition("sales", 2);

    private final AtomicLong nanos = new AtomicLong();
    private final Storage storage = new InMemoryStorage();
    private final Replica shop = Replica.builder("holes")
            .storage(storage)
            .ticker(nanos::get)
            .listenerExecutor(Runnable::run)
            .open();

    private static ReplicatedOperations<OpCounterMap<String>, OpCounterMap.Add<String>, ?> sold(
            ReplicaObjects objects) {
        return objects.operations("sold", OpCounterMap.<String>type());
    }

    private static long tea(Replica replica) {
        return sold(replica).read(counts -> counts.get("tea"));
    }

    private void sell(long offset) {
        sold(shop).accept(new SourceId("sales", 2, offset), Instant.EPOCH, counts -> counts.increment("tea"));
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            shop.parts().tick();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "9, 1000", "9, 1001", "5000000000, 70000"})
    void waitingEventsCount_forListenersAndPeers_andAfterARestart(long start, long hole) {
        Replica peer = Replica.builder("peer").open();
        shop.onPush(peer::receive);
        List<Object> heard = new ArrayList<>();
        sold(shop).onChange(heard::add);
        sold(shop).skip(SALES, 0, start);
        sell(start);
        sell(start + 1 + hole);
        assertEquals(1, tea(shop));
        sold(shop).skip(SALES, start + 1, start + 1 + hole);
        shop.close();
        assertEquals(2, heard.size());
        for (Replica each :
                List.of(peer, Replica.builder("holes").storage(storage).open())) {
            assertEquals(2, tea(each));
            assertEquals(start + 2 + hole, sold(each).position(SALES));
        }
    }

    @Test
    void waitingEventInTheRange_isDropped_andCountedOnesStay() {
        LongStream.of(0, 2, 4).forEach(this::sell);
        sold(shop).skip(SALES, 0, 4);
        assertEquals(2, tea(shop));
        assertEquals(0, sold(shop).pending());
    }

    @Test
    void shortHole_sendsNoState() {
        IntStream.range(0, 300).forEach(key -> sold(shop).update(counts -> counts.increment("article " + key)));
        sell(0);
        List<byte[]> pushes = new ArrayList<>();
        shop.onPush(pushes::add);
        sold(shop).skip(SALES, 1, 2);
        sold(shop).skip(SALES, 1, 2);
        assertEquals(1, pushes.size());
        assertTrue(pushes.get(0).length < 300, pushes.get(0).length + " bytes");
    }

    @Test
    void stateBeyondTheSizeOfAMessage_isStoredAndSentWhole() {
        Codec small = Codec.standard().with(Codec.standard().limits().withMaxMessageBytes(4_096));
        Storage disk = new InMemoryStorage();
        Replica peer = Replica.builder("peer").codec(small).open();
        try (Replica large = Replica.builder("large").codec(small).storage(disk).open()) {
            Map<Long, Function<? super OpCounterMap<String>, ? extends OpCounterMap.Add<String>>> events =
                    new TreeMap<>();
            LongStream.range(0, 500)
                    .forEach(offset -> events.put(offset, counts -> counts.increment("article number " + offset)));
            sold(large).acceptRange(SALES, 0, 500, events);
            sold(large).acceptRange(new SourcePartition("sales", 3), 0, 9_000, events);
            large.deltasSince(peer.version()).forEach(peer::receive);
        }
        for (Replica each : List.of(
                peer, Replica.builder("large").codec(small).storage(disk).open())) {
            assertEquals(
                    Collections.nCopies(500, BigInteger.TWO),
                    sold(each).read(counts -> List.copyOf(counts.value().values())));
        }
    }

    @Test
    void refusedEventOfARange_leavesTheEarlierOnes() {
        Replica peer = Replica.builder("peer").open();
        shop.onPush(peer::receive);
        Map<Long, Function<? super OpCounterMap<Object>, ? extends OpCounterMap.Add<Object>>> events = new TreeMap<>();
        events.put(0L, counts -> counts.increment("tea"));
        events.put(2L, counts -> counts.increment(new Object()));
        assertThrows(
                IllegalArgumentException.class,
                () -> shop.operations("sold", OpCounterMap.type()).acceptRange(SALES, 0, 5, events));
        assertEquals(1, tea(peer));
        assertEquals(2, sold(peer).position(SALES));
    }

    @Test
    void wrongCalls_changeNothing() {
        assertThrows(IllegalArgumentException.class, () -> sold(shop).skip(SALES, -1, 2));
        assertThrows(IllegalArgumentException.class, () -> sold(shop).skip(SALES, 2, 1));
        assertThrows(IllegalArgumentException.class, () -> sold(shop).skip(SALES, 0, Long.MAX_VALUE));
        assertThrows(IllegalStateException.class, () -> sold(shop).skip(SALES, 1, 2));
        assertThrows(IllegalStateException.class, () -> shop.update(tx -> sold(tx).skip(SALES, 0, 2)));
        assertThrows(
                IllegalStateException.class,
                () -> shop.operations("set", OpAddWinsSet.<String>type()).skip(SALES, 0, 2));
        assertTrue(shop.version().isEmpty());
    }

    @Test
    void hole_isNamedOnceAfterAMinute_unlessItIsFilled() {
        try (CapturedLog log = new CapturedLog()) {
            sold(shop).skip(SALES, 0, 12_000);
            sell(12_001);
            pass(59);
            sell(12_000);
            sell(12_003);
            pass(59);
            assertEquals(List.of(), log.with("holes:", "stopped counting"));
            pass(200);
            assertEquals(1, log.with("holes:", "stopped counting").size());
            assertEquals(
                    1,
                    log.with("'sold'", "sales/2", "offset 12002", "transactions", "retention")
                            .size());
        }
    }
}
