// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.CountStore.Entry;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.CorruptDataException;
import org.junit.jupiter.api.Test;

/** The basis of counters that can be reset: the marks of an entry, their dots and their bytes. */
class CountStoreTest {

    private static final Codec CODEC = Codec.standard();
    private static final ReplicaId DUBLIN = ReplicaId.of(1);
    private static final ReplicaId MADRID = ReplicaId.of(2);
    private static final Entry COUNTED_ONCE = new Entry(DUBLIN, 3, 3, 5, 0, 0);
    private static final Entry RESET_BETWEEN = new Entry(MADRID, 1, 4, 9, 2, 7);

    /** Writes arbitrary content in place of a counter. */
    private record Forged(Consumer<WireOutput> content) implements WireFormat<CountStore> {

        @Override
        public void write(CountStore nothing, WireOutput out) {
            content.accept(out);
        }

        @Override
        public CountStore read(WireInput in) {
            throw new UnsupportedOperationException();
        }
    }

    private static ReplicaContext surroundings(ReplicaId replica) {
        return ReplicaContext.of(replica, new HybridClock(() -> Instant.EPOCH));
    }

    /** Returns the reported dots; negative ones are not events, they only distinguish values. */
    private static List<String> told(Consumer<DotConsumer> teller) {
        List<String> dots = new ArrayList<>();
        teller.accept((origin, counter) -> dots.add(origin + ":" + counter));
        return dots;
    }

    private static void assertCorrupt(String reason, Consumer<WireOutput> content) {
        byte[] message = CODEC.encode(new Forged(content), CountStore.empty());
        CorruptDataException refusal =
                assertThrows(CorruptDataException.class, () -> CODEC.decode(CountStore.format(), message));
        assertTrue(refusal.getMessage().contains(reason), refusal::toString);
    }

    private static void neverReset(WireOutput out, ReplicaId origin, long event, long sinceBirth) {
        out.writeDot(origin, event);
        out.writeSigned(5);
        out.writeCount(sinceBirth);
        out.writeCount(0);
    }

    @Test
    void resetThatTheOtherSideHasForgotten_hasToBeMadeAgain() {
        assertTrue(requestsMending(RESET_BETWEEN, 2, true));
        assertFalse(requestsMending(RESET_BETWEEN, 2, false));
        assertFalse(requestsMending(RESET_BETWEEN, 0, true));
        assertFalse(requestsMending(new Entry(MADRID, 1, 4, 9, 0, 0), 2, true));
    }

    private static boolean requestsMending(Entry mine, long seenByOther, boolean hasForgotten) {
        CausalContext theirs =
                seenByOther == 0 ? CausalContext.empty() : CausalContext.ofInterval(MADRID, 1, seenByOther);
        JoinScope scope = new JoinScope(CausalContext.ofInterval(MADRID, 1, 4), theirs, null);
        scope.offerMending();
        if (hasForgotten) {
            scope.declareForgotten();
        }
        assertEquals(CountStore.of(mine), CountStore.of(mine).join(CountStore.empty(), scope));
        return scope.isMendingRequested();
    }

    @Test
    void entryOfANewReplica_takesItsPlaceAmongTheOthers() {
        List<Entry> all = new ArrayList<>();
        for (int replica = 1; replica <= 4; replica++) {
            all.add(new Entry(ReplicaId.of(replica), replica, 10 + replica, 20 + replica, 5 + replica, replica));
        }
        for (Entry added : all) {
            List<Entry> others = new ArrayList<>(all);
            others.remove(added);
            CountStore before = CountStore.of(others);
            assertEquals(CountStore.of(all), before.with(added));
            assertEquals(others, before.entries());
        }
    }

    @Test
    void joinOfOneEntry_dropsOnlyTheOthersThatItsSenderHasSeen() {
        CountStore mine = CountStore.of(List.of(COUNTED_ONCE, RESET_BETWEEN));
        Entry later = new Entry(DUBLIN, 3, 4, 6, 0, 0);
        CausalContext sawAll = later.context().join(CausalContext.ofInterval(MADRID, 1, 4));
        JoinScope unaware = new JoinScope(CausalContext.of(mine), later.context(), null);
        JoinScope aware = new JoinScope(CausalContext.of(mine), sawAll, null);

        assertEquals(
                List.of(later, RESET_BETWEEN),
                mine.join(CountStore.of(later), unaware).entries());
        assertEquals(List.of(later), mine.join(CountStore.of(later), aware).entries());
        assertEquals(List.of(COUNTED_ONCE, RESET_BETWEEN), mine.entries());
    }

    @Test
    void joinOfOneEntry_requestsMending_ifItsSenderHasForgottenAnotherReset() {
        CountStore mine = CountStore.of(RESET_BETWEEN);
        CausalContext theirs = COUNTED_ONCE.context().join(CausalContext.ofInterval(MADRID, 1, 2));
        JoinScope scope = new JoinScope(CausalContext.of(mine), theirs, null);
        scope.offerMending();
        scope.declareForgotten();

        assertEquals(mine.with(COUNTED_ONCE), mine.join(CountStore.of(COUNTED_ONCE), scope));
        assertTrue(scope.isMendingRequested());
    }

    @Test
    void dots_areBirthAndLatestEvent_eachOnce() {
        CountStore store = CountStore.of(COUNTED_ONCE).with(RESET_BETWEEN);
        assertEquals(List.of("1:3", "2:1", "2:4"), told(store::forEachDot));
        assertSame(store, store.self());
    }

    @Test
    void visibleDots_areBothMarks_andNoneOfWhatCountsNothing() {
        CountStore store = CountStore.of(COUNTED_ONCE).with(RESET_BETWEEN);
        assertEquals(List.of("1:3", "1:-1", "2:4", "2:-3"), told(store::forEachVisibleDot));
        assertEquals(List.of(), told(store.removed()::forEachVisibleDot));
    }

    @Test
    void visibleDotsOfCounters_areTheSameBeforeAndAfterCompaction() {
        ResettableCounter dublin = new ResettableCounter(surroundings(DUBLIN));
        ResettableCounter madrid = new ResettableCounter(surroundings(MADRID));
        dublin.increment(5);
        madrid.join(dublin.reset());
        dublin.join(madrid.increment(2));
        dublin.compact(VersionVector.empty());
        assertNotEquals(madrid.frozenStore(), dublin.frozenStore());
        assertEquals(List.of("2:1", "2:-1"), told(dublin::forEachVisibleDot));
        assertEquals(List.of("2:1", "2:-1"), told(madrid::forEachVisibleDot));
    }

    @Test
    void visibleDotsOfMaps_areThoseOfAllKeys() {
        CounterMap<String> map = new CounterMap<>(surroundings(DUBLIN));
        map.increment("salt");
        map.remove("salt");
        assertEquals(List.of(), told(map::forEachVisibleDot));
        map.increment("tea");
        assertEquals(List.of("1:3", "1:-1"), told(map::forEachVisibleDot));
    }

    /** This is only possible if two replicas use the same identity; then all replicas must at least agree. */
    @Test
    void twoTotalsOfOneEvent_joinToTheGreater() {
        Entry five = new Entry(DUBLIN, 1, 3, 5, 0, 0);
        Entry eight = new Entry(DUBLIN, 1, 3, 8, 0, 0);
        assertEquals(eight, five.join(eight));
        assertEquals(eight, eight.join(five));
        Entry resetAtTwo = new Entry(DUBLIN, 1, 3, 5, 1, 2);
        Entry resetAtFour = new Entry(DUBLIN, 1, 3, 5, 1, 4);
        assertEquals(resetAtFour, resetAtTwo.join(resetAtFour));
        assertEquals(resetAtFour, resetAtFour.join(resetAtTwo));
    }

    @Test
    void entries_comeBackFromTheirBytes() {
        CountStore store = CountStore.of(COUNTED_ONCE)
                .with(RESET_BETWEEN)
                .with(new Entry(ReplicaId.of(3), 2, 6, -4, 2, 1))
                .with(new Entry(ReplicaId.of(4), 2, 6, -4, 6, -4))
                .with(new Entry(ReplicaId.of(5), 1, 6, Long.MIN_VALUE, 0, 0))
                .with(new Entry(ReplicaId.of(6), 7, 7, 1, 7, 1));
        assertEquals(store, CODEC.decode(CountStore.format(), CODEC.encode(CountStore.format(), store)));
    }

    @Test
    void entriesThatCannotBe_areCorrupt() {
        assertCorrupt("not ascending", out -> {
            out.writeSize(2);
            neverReset(out, DUBLIN, 1, 0);
            neverReset(out, DUBLIN, 2, 0);
        });
        assertCorrupt("not ascending", out -> {
            out.writeSize(2);
            neverReset(out, MADRID, 1, 0);
            neverReset(out, DUBLIN, 1, 0);
        });
        assertCorrupt("before its first event", out -> {
            out.writeSize(1);
            neverReset(out, DUBLIN, 4, 4);
        });
        assertCorrupt("before its first event", out -> {
            out.writeSize(1);
            out.writeDot(DUBLIN, 4);
            out.writeSigned(5);
            out.writeCount(2);
            out.writeCount(4);
            out.writeSigned(1);
        });
    }

    @Test
    void take_acceptsOnlyALaterUpperMark_ofASenderThatHasSeenNoOtherEntry() {
        Entry mine = new Entry(DUBLIN, 2, 5, 9, 3, 7);
        Entry later = new Entry(DUBLIN, 2, 6, 10, 3, 7);
        CausalContext sawOwn = CausalContext.ofInterval(DUBLIN, 1, 6);
        DotStore.Owner owner = new DotStore.Owner();
        CountStore store = CountStore.of(List.of(mine, RESET_BETWEEN)).ownedBy(owner);

        assertFalse(store.take(CountStore.of(mine), sawOwn, owner));
        assertFalse(store.take(CountStore.of(new Entry(DUBLIN, 1, 6, 10, 3, 7)), sawOwn, owner));
        assertFalse(store.take(CountStore.of(new Entry(DUBLIN, 2, 6, 10, 2, 7)), sawOwn, owner));
        assertFalse(store.take(CountStore.of(new Entry(DUBLIN, 2, 6, 10, 3, 8)), sawOwn, owner));
        assertFalse(store.take(CountStore.of(later), sawOwn.join(RESET_BETWEEN.context()), owner));
        assertEquals(List.of(mine, RESET_BETWEEN), store.entries());

        assertTrue(store.take(CountStore.of(later), sawOwn, owner));
        assertEquals(List.of(later, RESET_BETWEEN), store.entries());
    }

    @Test
    void joinOfALaterUpperMark_marksItsScopeAsChanged() {
        CountStore mine = CountStore.of(COUNTED_ONCE);
        Entry later = new Entry(DUBLIN, 3, 4, 6, 0, 0);
        JoinScope scope = new JoinScope(CausalContext.of(mine), later.context(), null);

        CountStore joined = new ResettableCounter(surroundings(MADRID)).join(mine, CountStore.of(later), scope);

        assertEquals(List.of(later), joined.entries());
        assertTrue(scope.changed());
    }
}
