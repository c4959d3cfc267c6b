// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.crdt4j.replica.store.ObjectEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The work on many small objects is done in steps, between which the replica's lock is free. The steps share their flushes, and end beside writers. */
@Tag("slow")
class ManyObjectsLockTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final Map<String, Consumer<Replica>> CALLS = Map.of(
            "digest", Replica::digest,
            "tick", each -> each.parts().tick(),
            "audit", each -> each.parts().audit(),
            "expire", Replica::expire,
            "compact", Replica::compact);

    private Duration elapsed = Duration.ZERO;
    private final CountedDisk disk = new CountedDisk();
    private final Replica eu = builder("eu").storage(disk).open();
    private int holds;

    private Replica open(String name) {
        return builder(name).open();
    }

    private ReplicaBuilder builder(String name) {
        return Replica.builder(name)
                .time(() -> Instant.ofEpochSecond(1_000_000).plus(elapsed))
                .ticker(() -> elapsed.toNanos())
                .timeToLive("cart/", Duration.ofDays(1));
    }

    private void fill(int from, int to) {
        IntStream.range(from, to).forEach(cart -> eu.set("cart/" + cart).add("tea"));
    }

    /** Returns the most by which a count changes in one hold of the lock. */
    private static long mostPerHold(Replica replica, LongSupplier count, Runnable work) {
        long[] last = {count.getAsLong()};
        long[] most = {0};
        Runnable released = () -> {
            long now = count.getAsLong();
            most[0] = Math.max(most[0], Math.abs(now - last[0]));
            last[0] = now;
        };
        replica.parts().updates().setLog(event -> {}, released);
        work.run();
        replica.parts().updates().setLog(event -> {}, () -> {});
        return most[0];
    }

    /* a new object is not visible until its fingerprint is computed */
    private static long hashed(Replica replica) {
        return replica.state().objects().between("cart/", "cart0").stream()
                .filter(ObjectEntry::isVisible)
                .count();
    }

    private long filled() {
        return eu.state().objects().between("cart/", "cart0").stream()
                .filter(entry -> !entry.isEmpty())
                .count();
    }

    @ParameterizedTest
    @CsvSource({"digest,512", "digest,513", "digest,3000", "tick,3000", "audit,3000"})
    void firstCallAfterLoading_hashesInPortions(String call, int carts) {
        fill(0, carts);
        assertEquals(
                512, mostPerHold(eu, () -> hashed(eu), () -> CALLS.get(call).accept(eu)));
        assertEquals(carts, hashed(eu));
    }

    @Test
    void digestThatArrivesAfterAFirstCopy_hashesInPortions() {
        fill(0, 3_000);
        Replica us = open("us");
        eu.deltasSince(us.version()).forEach(us::receive);
        byte[] digest = eu.digest();
        assertEquals(512, mostPerHold(us, () -> hashed(us), () -> us.receive(digest)));
        assertEquals(3_000, hashed(us));
        assertEquals(0, us.stats().divergences());
    }

    @Test
    void firstDigest_setsTheDeadlinesInSteps() {
        open("warm").digest();
        fill(0, 1);
        eu.digest();
        fill(1, 10_000);
        long bytes = mostPerHold(eu, THREADS::getCurrentThreadAllocatedBytes, eu::digest);
        assertTrue(bytes < 1_500_000, bytes + " bytes in one hold of the lock");
    }

    @ParameterizedTest
    @CsvSource({
        "expire,128",
        "expire,129",
        "expire,3000",
        "tick,128",
        "tick,129",
        "tick,3000",
        "digest,3000",
        "compact,3000"
    })
    void massExpiry_deletesInSteps(String call, int carts) {
        fill(0, carts);
        elapsed = Duration.ofDays(2);
        assertEquals(128, mostPerHold(eu, this::filled, () -> CALLS.get(call).accept(eu)));
        assertEquals(Set.of(), eu.names());
    }

    @ParameterizedTest
    @ValueSource(strings = {"tick", "digest"})
    void round_deletes1000Objects_andOneMoreForEachChange(String call) {
        fill(0, 3_000);
        eu.parts().tick();
        elapsed = Duration.ofDays(2);
        CALLS.get(call).accept(eu);
        assertEquals(2_000, filled());
        fill(3_000, 3_100);
        CALLS.get(call).accept(eu);
        assertEquals(1_000, filled());
    }

    /** Returns the flushes of a call, after each of whose holds of the lock a writer adds some carts. */
    private int flushesBesideAWriter(int cartsPerHold, Runnable call) {
        Runnable write = () -> {
            assertTrue(++holds < 200, "the call does not end");
            int first = 1_000_000 + holds * cartsPerHold;
            disk.asAnotherThread(() -> fill(first, first + cartsPerHold));
        };
        eu.parts().updates().setLog(event -> {}, write);
        try {
            return disk.flushesOf(call);
        } finally {
            eu.parts().updates().setLog(event -> {}, () -> {});
        }
    }

    private long oldCarts(Replica replica, int count) {
        return IntStream.range(0, count)
                .filter(cart -> !replica.set("cart/" + cart).isEmpty())
                .count();
    }

    @ParameterizedTest
    @CsvSource({"digest,1", "tick,1", "audit,1", "expire,4"})
    void callAfterAnImport_sharesItsFlushes(String call, int most) {
        fill(0, 3_000);
        int flushes = flushesBesideAWriter(1, () -> CALLS.get(call).accept(eu));
        assertTrue(holds > 5 && flushes <= most, flushes + " flushes in " + holds + " holds");
        assertEquals(0, disk.unflushedRecords());
    }

    @ParameterizedTest
    @CsvSource({"digest,1", "tick,1", "expire,4", "compact,1"})
    @Tag("long")
    void massExpiry_flushesOnceForAThousandObjectsAtMost_andIsOnTheDiskAtTheEnd(String call, int most) {
        fill(0, 3_000);
        elapsed = Duration.ofDays(2);
        int flushes = disk.flushesOf(() -> CALLS.get(call).accept(eu));
        assertTrue(flushes <= most, flushes + " flushes");
        assertEquals(0, disk.unflushedRecords());
        assertEquals(Set.of(), eu.names());
    }

    @Test
    void digestThatArrives_flushesOnce() {
        fill(0, 3_000);
        byte[] digest = open("us").digest();
        assertEquals(1, flushesBesideAWriter(1, () -> eu.receive(digest)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"digest", "tick", "audit", "expire", "compact"})
    @Tag("long")
    void call_endsBesideAWriterThatIsFasterThanItsSteps(String call) {
        fill(0, 600);
        elapsed = Duration.ofDays(2);
        flushesBesideAWriter(600, () -> CALLS.get(call).accept(eu));
        assertEquals(call.equals("audit") ? 600 : 0, oldCarts(eu, 600));
    }

    @Test
    void expireThatLeavesWorkToTheNextCall_storesTheAgesOfEarlierWrites() {
        fill(0, 300);
        flushesBesideAWriter(200, eu::expire);

        elapsed = Duration.ofDays(2);
        InMemoryStorage afterACrash = new InMemoryStorage();
        disk.loadSnapshot().ifPresent(afterACrash::replaceBy);
        disk.loadRecords().forEach(afterACrash::append);
        Replica restarted = builder("eu").storage(afterACrash).open();
        restarted.expire();

        assertEquals(0, oldCarts(restarted, 300));
    }

    @ParameterizedTest
    @ValueSource(strings = {"digest", "tick", "expire", "compact"})
    void listener_hearsOfAStepOnlyWhenItIsOnTheDisk(String call) {
        fill(0, 300);
        elapsed = Duration.ofDays(2);
        List<Integer> unflushed = new ArrayList<>();
        eu.onPush(push -> unflushed.add(disk.unflushedRecords()));
        eu.onChange("cart/", change -> unflushed.add(disk.unflushedRecords()));
        CALLS.get(call).accept(eu);
        assertTrue(unflushed.size() > 300);
        assertEquals(Set.of(0), Set.copyOf(unflushed));
    }

    @ParameterizedTest
    @CsvSource({
        "digest,true",
        "tick,true",
        "expire,true",
        "compact,true",
        "digest,false",
        "tick,false",
        "expire,false",
        "compact,false"
    })
    void callThatFindsTheDiskFull_throwsTheExceptionOfTheStorage(String call, boolean hasListener) {
        fill(0, 300);
        elapsed = Duration.ofDays(2);
        List<Object> heard = new ArrayList<>();
        if (hasListener) {
            eu.onChange("cart/", heard::add);
        }
        disk.fill();
        assertThrows(UncheckedIOException.class, () -> CALLS.get(call).accept(eu));
        assertEquals(List.of(), heard);
    }

    @Test
    void objectThatIsWrittenBetweenTwoSteps_doesNotExpire() {
        fill(0, 500);
        eu.parts().tick();
        elapsed = Duration.ofDays(2);
        List<Long> leftAtTheWrite = new ArrayList<>();
        eu.onPush(push -> {
            if (leftAtTheWrite.isEmpty()) {
                leftAtTheWrite.add(filled());
                eu.set("cart/499").add("milk");
            }
        });
        eu.parts().tick();
        assertEquals(List.of(500L - 128), leftAtTheWrite);
        assertEquals(Set.of("cart/499"), eu.names());
        assertEquals(Set.of("tea", "milk"), eu.set("cart/499").snapshot());
    }
}
