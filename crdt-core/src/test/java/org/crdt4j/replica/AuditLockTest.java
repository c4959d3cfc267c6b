// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.document.Document;
import org.crdt4j.flag.DisableWinsFlag;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.flag.GrowOnlyFlag;
import org.crdt4j.house.Scale;
import org.crdt4j.log.CausalLog;
import org.crdt4j.log.Reservations;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MaxRegister;
import org.crdt4j.register.MinRegister;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.register.StageRegister;
import org.crdt4j.register.Stages;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.types.TypeRows;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.ConfirmationSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.set.TwoPhaseSet;
import org.crdt4j.sketch.BloomFilter;
import org.crdt4j.sketch.DistinctCount;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Both ends of an audit take a snapshot under the replica's lock, and read the elements without it. */
@Tag("slow")
class AuditLockTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /* The snapshot of one object takes about 2,000 bytes, whatever its size. */
    private static final long MOST_BYTES_UNDER_LOCK = 6_000;

    private final Codec codec = Codec.builder()
            .register(Probe.class, 100, (Probe probe) -> probe.get(0), (Integer number) -> new Probe(number))
            .build();
    private final Replica eu = open(1);
    private final Replica us = open(2);
    private Runnable onRead = () -> {};
    private long allocatedAtRelease;

    /** A list that tells when it is read. */
    @SuppressWarnings("serial")
    final class Probe extends ArrayList<Integer> {

        Probe(int number) {
            super(List.of(number));
        }

        @Override
        public Iterator<Integer> iterator() {
            onRead.run();
            return super.iterator();
        }
    }

    private interface Addition<T> {
        void add(T object, int number, Object element);
    }

    /** A type with the change that makes it larger; {@code isRead} says whether an audit reads the elements that the change adds. */
    private record Kind<T extends Crdt<D, C>, D extends Delta<D>, C>(
            CrdtType<T, D, C> type, boolean isRead, Addition<T> addition) {

        void grow(AuditLockTest test, int from, int to) {
            test.us.object("data", type); // a replica that lacks a type ignores audits
            test.eu.object("data", type).update(object -> {
                for (int number = from; number < to; number++) {
                    addition.add(object, number, number % 100 == 0 ? test.new Probe(number) : number);
                }
            });
        }

        @Override
        public String toString() {
            return type.name();
        }
    }

    private static <T extends Crdt<D, C>, D extends Delta<D>, C> Kind<T, D, C> read(
            CrdtType<T, D, C> type, Addition<T> addition) {
        return new Kind<>(type, true, addition);
    }

    private static <T extends Crdt<D, C>, D extends Delta<D>, C> Kind<T, D, C> other(
            CrdtType<T, D, C> type, ObjIntConsumer<T> change) {
        return new Kind<>(type, false, (object, number, element) -> change.accept(object, number));
    }

    static Stream<Kind<?, ?, ?>> kinds() {
        return Stream.of(
                read(GrowOnlySet.type(), (set, number, element) -> set.add(element)),
                read(TwoPhaseSet.type(), (set, number, element) -> set.add(element)),
                read(AddWinsSet.type(), (set, number, element) -> set.add(element)),
                read(RemoveWinsSet.type(), (set, number, element) -> set.add(element)),
                read(LastWriterWinsSet.type(), (set, number, element) -> set.add(element)),
                read(LastWriterWinsMap.type(), (map, number, element) -> map.put(number, element)),
                read(MultiMap.type(), (map, number, element) -> map.put(number / 3, element)),
                read(CounterMap.type(), (map, number, element) -> map.increment(element)),
                read(CausalLog.type(), (log, number, element) -> log.append(element)),
                read(Sequence.type(), (list, number, element) -> list.add(element)),
                read(MovableList.type(), (list, number, element) -> list.add(element)),
                read(
                        Document.type(),
                        (document, number, element) -> document.at("set").add(element)),
                read(
                        ObservedRemoveMap.of(AddWinsSet.type()),
                        (map, number, element) -> map.update(number / 3, set -> set.add(element))),
                other(Text.type(), (text, number) -> text.insert(number / 2, "x")),
                other(RichText.type(), (text, number) -> text.append("x")),
                other(ConfirmationSet.type(), ConfirmationSet::confirm),
                other(Reservations.type(), (stock, number) -> stock.restock(1)),
                other(ExpiringMap.type(), (map, number) -> map.put(number, number, Duration.ofDays(1))),
                other(DistinctCount.type(), (count, number) -> count.add(number)),
                other(BloomFilter.type(200_000, 0.01), (filter, number) -> filter.add(number)),
                other(GrowOnlyCounter.type(), (counter, number) -> counter.increment(1)),
                other(PnCounter.type(), (counter, number) -> counter.increment(1)),
                other(ResettableCounter.type(), (counter, number) -> counter.increment(1)),
                other(BoundedCounter.type(), (counter, number) -> counter.increment(1)),
                other(
                        StageRegister.of(
                                "order", Stages.builder().path("open", "paid").build()),
                        (register, number) -> register.advance("paid")),
                other(GrowOnlyFlag.type(), (flag, number) -> flag.enable()),
                other(EnableWinsFlag.type(), (flag, number) -> flag.enable()),
                other(DisableWinsFlag.type(), (flag, number) -> flag.enable()),
                other(LastWriterWinsRegister.type(), (register, number) -> register.assign(number)),
                other(MultiValueRegister.type(), (register, number) -> register.assign(number)),
                other(MaxRegister.<Integer>type(), (register, number) -> register.assign(number)),
                other(MinRegister.<Integer>type(), (register, number) -> register.assign(number)));
    }

    private Replica open(long id) {
        Replica replica =
                Replica.builder("r" + id).id(ReplicaId.of(id)).codec(codec).open();
        replica.parts().updates().setLog(event -> {}, () -> {
            allocatedAtRelease = THREADS.getCurrentThreadAllocatedBytes();
        });
        return replica;
    }

    /** Runs one end of an audit, and checks what it does while it holds the lock. */
    private <R> R checked(Replica at, String what, boolean readsProbes, Supplier<R> end) {
        int[] reads = new int[2];
        var lock = at.parts().lock();
        onRead = () -> reads[lock.isHeld() ? 1 : 0]++;
        long before = THREADS.getCurrentThreadAllocatedBytes();
        R result = end.get();
        onRead = () -> {};
        long bytes = allocatedAtRelease - before;
        assertEquals(0, reads[1], "elements that " + what + " has read under the lock");
        assertTrue(bytes < MOST_BYTES_UNDER_LOCK, what + " has allocated " + bytes + " bytes under the lock");
        assertTrue(reads[0] > 0 || !readsProbes, what + " has read no element");
        return result;
    }

    private void checkBothEnds(String what, boolean readsProbes) {
        Talk.among(eu, us);
        byte[] audit = checked(eu, "the sender of " + what, readsProbes, eu.parts()::audit)
                .orElseThrow();
        assertFalse(checked(us, "the receiver of " + what, readsProbes, () -> us.receive(audit))
                .replies()
                .hasNext());
    }

    private void loadClasses() {
        Talk.among(eu, us);
        Talk.deliver(eu, us, eu.parts().audit().orElseThrow());
    }

    @Test
    void kinds_includeEveryStateBasedType() {
        List<String> tested = kinds().map(Kind::toString).toList();
        TypeRows.stateBased()
                .forEach(
                        type -> assertTrue(
                                tested.contains(type.name()),
                                () -> type.name()
                                        + " needs a line in AuditLockTest.kinds(): read(...) if it holds many elements of the application, or else other(...)"));
    }

    /* Fingerprints follow the changes beyond 128 dots, and a range ends at 20,000 elements. */
    @ParameterizedTest
    @MethodSource("kinds")
    @Tag("long")
    void objectOfAnyType_isReadWithoutTheLock(Kind<?, ?, ?> kind) {
        checkAtSizes(kind, Scale.isFull() ? new int[] {128, 129, 19_000, 21_000} : new int[] {128, 129, 21_000});
    }

    /* Objects of more than 100,000 elements are left out. */
    @Test
    void setAtTheLimitOfAudits_isReadWithoutTheLock() {
        checkAtSizes(read(AddWinsSet.type(), (set, number, element) -> set.add(element)), 100_000, 100_001);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("kinds")
    void objectOfAnyTypeAtTheLimitOfAudits_isReadWithoutTheLock(Kind<?, ?, ?> kind) {
        checkAtSizes(kind, 100_000, 100_001);
    }

    private void checkAtSizes(Kind<?, ?, ?> kind, int... sizes) {
        kind.grow(this, 0, 1);
        loadClasses();
        int size = 1;
        for (int next : sizes) {
            kind.grow(this, size, next);
            size = next;
            checkBothEnds(size + " elements", kind.isRead && size < 100_000);
        }
    }

    @Test
    void largeValueUnderOneDot_isReadWithoutTheLock() {
        eu.register("data")
                .assign(IntStream.range(0, 30_000).mapToObj(Probe::new).toList());
        loadClasses();
        checkBothEnds("a register", true);
    }

    @Test
    void operationBasedObject_isLeftOut() {
        for (int number = 0; number < 1_000; number++) {
            Probe element = new Probe(number);
            eu.operations("data", OpAddWinsSet.type()).update(set -> set.add(element));
        }
        loadClasses();
        checkBothEnds("operations", false);
    }

    /* A type of the application holds its values in this way. */
    private void putUncopied(Object key, Object value) {
        eu.object("data", LastWriterWinsMap.type()).apply(map -> map.put(key, value));
    }

    @Test
    void auditBehindThePushThatItNeeds_isComparedWithoutTheLock() {
        Probe modified = new Probe(1);
        putUncopied("key", modified);
        Talk.among(eu, us);
        byte[] push = Talk.push(eu, same -> same.counter("visits").increment());
        modified.add(2);
        byte[] audit = eu.parts().audit().orElseThrow();
        List<Boolean> isHeld = new ArrayList<>();
        onRead = () -> isHeld.add(us.parts().lock().isHeld());

        List<Reaction> reactions = us.receiveAll(List.of(push, audit));

        assertEquals(List.of(false), isHeld, "the replies have not been asked for");
        assertEquals(1, us.stats().divergences());
        assertTrue(Talk.decode(reactions.get(1).replies().next()) instanceof Message.RangePull);
        assertFalse(reactions.get(1).replies().hasNext());
        assertEquals(1, us.stats().divergences());
    }

    @Test
    void valueThatIsModifiedAfterAnAudit_isFoundByTheNext() {
        Probe modified = new Probe(0);
        IntStream.range(0, 200).forEach(key -> putUncopied(key, key == 0 ? modified : key));
        loadClasses();
        modified.add(1);
        assertEquals(1, Talk.replies(us, eu.parts().audit().orElseThrow()).size());
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void writesWhileBothEndsRead_causeNoDifference(Kind<?, ?, ?> kind) {
        eu.register("before").assign(new Probe(0));
        kind.grow(this, 0, 200);
        Talk.among(eu, us);
        onRead = () -> {
            onRead = () -> {};
            kind.grow(this, 200, 400);
        };
        byte[] audit = eu.parts().audit().orElseThrow();
        List<byte[]> writes = eu.deltasSince(us.version());
        onRead = () -> {
            onRead = () -> {};
            writes.forEach(us::receive);
        };
        assertEquals(List.of(), Talk.replies(us, audit));
        assertEquals(eu.version(), us.version(), "the receiver has read its snapshot");
    }

    /* An object counts one, its value one, and each element one. */
    @Test
    void range_endsAtTheNameAfter20000ObjectsAndElements() {
        Map.of("a", 19_997, "b", 1, "c", 19_998, "d", 100_001, "e", 1)
                .forEach((name, size) ->
                        eu.set(name).addAll(IntStream.range(0, size).boxed().toList()));
        assertEquals(List.of("c", "d", "e", "", "c"), ends(5));
    }

    @Test
    void range_ofManySmallObjects_endsAfter10000() {
        IntStream.range(0, 10_001)
                .forEach(number -> eu.counter("%05d".formatted(number)).increment());
        assertEquals(List.of("10000", ""), ends(2));
    }

    private List<String> ends(int audits) {
        return Stream.generate(() ->
                        (Message.RangeDigest) Talk.decode(eu.parts().audit().orElseThrow()))
                .limit(audits)
                .map(digest -> digest.range().high())
                .toList();
    }
}
