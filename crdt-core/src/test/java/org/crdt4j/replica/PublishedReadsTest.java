// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.crdt4j.replica.Invariants.OFTEN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.MergeAs;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.store.SyncRules;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

/** An object that is read often answers without a lock, and still shows each change. */
class PublishedReadsTest {

    private static final String NAME = "object";

    record Settings(String theme, int limit) {}

    record Basket(
            @MergeAs(org.crdt4j.document.Kind.REGISTER) List<String> items) {
        Basket {
            items = new ArrayList<>(items);
        }
    }

    /** A type with a change for each number, and all its queries through one handle. */
    private record Kind<H extends Handle<?, ?>>(
            Function<ReplicaObjects, H> handle, BiConsumer<H, Integer> changes, Function<H, Object> queries) {

        void change(ReplicaObjects objects, int number) {
            changes.accept(handle.apply(objects), number);
        }

        Supplier<Object> reader(ReplicaObjects objects) {
            H kept = handle.apply(objects);
            return () -> queries.apply(kept);
        }
    }

    private static final List<Kind<?>> KINDS = List.of(
            new Kind<>(
                    in -> in.counter(NAME),
                    (it, n) -> pick(n, it::increment, it::reset, it::delete),
                    CounterHandle::value),
            new Kind<>(in -> in.pnCounter(NAME), (it, n) -> it.increment(n), CounterHandle::value),
            new Kind<>(in -> in.boundedCounter(NAME), (it, n) -> it.increment(), CounterHandle::value),
            new Kind<>(
                    in -> in.flag(NAME),
                    (it, n) -> pick(n, it::enable, it::disable, it::delete),
                    ReplicatedFlag::isEnabled),
            new Kind<>(
                    in -> in.register(NAME),
                    (it, n) -> pick(n, () -> it.assign(n), it::clear, it::delete),
                    it -> it.value()),
            new Kind<>(in -> in.multiValueRegister(NAME), (it, n) -> it.assign(n), it -> it.values()),
            new Kind<>(in -> in.growOnlySet(NAME), (it, n) -> it.add(n), it -> List.of(it.contains(1), it.size())),
            new Kind<>(in -> in.twoPhaseSet(NAME), (it, n) -> it.add(n), it -> List.of(it.contains(1), it.size())),
            set(in -> in.set(NAME)),
            set(in -> in.removeWinsSet(NAME)),
            set(in -> in.lastWriterWinsSet(NAME)),
            new Kind<>(
                    in -> in.map(NAME),
                    (it, n) -> pick(n, () -> it.put(n % 3, n), () -> it.remove(1), it::delete),
                    PublishedReadsTest::entries),
            new Kind<>(
                    in -> in.expiringMap(NAME),
                    (it, n) -> pick(n, () -> it.put(n % 3, n, Duration.ofSeconds(5)), it::expire, it::delete),
                    PublishedReadsTest::entries),
            new Kind<>(
                    in -> in.counterMap(NAME),
                    (it, n) -> pick(n, () -> it.increment(n % 3), () -> it.decrement(1), it::delete),
                    it -> List.of(it.get(1), entries(it))),
            new Kind<>(
                    in -> in.multiMap(NAME),
                    (it, n) -> pick(n, () -> it.put(n % 3, n % 2), () -> it.remove(1, 1), it::delete),
                    it -> List.of(it.contains(1, 1), it.get(1).size(), it.keys().contains(1), entries(it))),
            new Kind<>(
                    in -> in.mapOf(NAME, AddWinsSet.<Integer>type()),
                    (it, n) -> pick(n, () -> it.update(n % 3, set -> set.add(n)), () -> it.remove(1), it::delete),
                    it -> List.of(it.containsKey(1), it.size())),
            new Kind<>(
                    in -> in.document(NAME),
                    (it, n) -> pick(n, () -> it.write(new Settings("dark", n)), it::clear, it::delete),
                    it -> List.of(it.exists(), it.find(Settings.class), it.read(Settings.class))));

    private final AtomicLong seconds = new AtomicLong(1_000_000);

    private static Kind<?> set(Function<ReplicaObjects, ReplicatedSet<Integer>> handle) {
        return new Kind<>(
                handle,
                (it, n) -> pick(n, () -> it.add(n % 3), () -> it.remove(1), it::delete),
                it -> List.of(it.contains(1), it.size(), it.snapshot()));
    }

    private static Object entries(MapHandle<?, ?, ?> map) {
        return Arrays.asList(
                map.view().get(1),
                map.containsKey(1),
                map.view().size(),
                map.view().entrySet());
    }

    private static void pick(int number, Runnable usual, Runnable removal, Runnable deletion) {
        (number < 6 ? usual : number < 8 ? removal : deletion).run();
    }

    private ReplicaBuilder builder(long id) {
        return Replica.builder("replica")
                .id(ReplicaId.of(id))
                .retention(Duration.ofSeconds(1))
                .time(() -> Instant.ofEpochSecond(seconds.get()))
                .ticker(() -> TimeUnit.SECONDS.toNanos(seconds.get()));
    }

    private static Object often(Supplier<Object> reader) {
        for (int read = 0; read < OFTEN; read++) {
            assertNotNull(reader.get());
        }
        return reader.get();
    }

    private static ObjectEntry<?, ?, ?> entryOf(Replica replica) {
        return replica.parts().state().objects().peek(NAME);
    }

    @Test
    void unchangedObject_isReadWhileAnotherThreadHoldsBothLocks() {
        for (Kind<?> kind : KINDS) {
            Replica replica = builder(1).open();
            kind.change(replica, 1);
            Supplier<Object> reader = kind.reader(replica);
            Object expected = often(reader);

            Object read = replica.parts()
                    .readTogether(() -> entryOf(replica)
                            .hold(live -> CompletableFuture.supplyAsync(reader)
                                    .orTimeout(1, TimeUnit.MINUTES)
                                    .join()));

            assertEquals(expected, read);
        }
    }

    @Test
    void everyChange_isSeenByAHandleThatReadsOften() {
        for (int seed = 0; seed < Scale.of(4); seed++) {
            for (Kind<?> kind : KINDS) {
                play(kind, SyncRules.STANDARD, seed);
            }
        }
    }

    @Test
    void changeThatLeavesThePublishedValue_isCaught() {
        SyncRules careless = new SyncRules() {
            @Override
            public boolean unpublishesBeforeChange() {
                return false;
            }
        };
        KINDS.forEach(kind -> assertThrows(AssertionError.class, () -> play(kind, careless, 0)));
    }

    private void play(Kind<?> kind, SyncRules rules, int seed) {
        Random random = new Random(seed);
        Replica here =
                builder(1).rules(rules).timeToLive(NAME, Duration.ofSeconds(20)).open();
        Replica peer = builder(2).open();
        List<byte[]> pushes = new ArrayList<>();
        peer.onPush(pushes::add);
        Supplier<Object> reader = kind.reader(here);
        for (int step = 0; step < 60; step++) {
            int number = random.nextInt(10);
            String place = "seed " + seed + ", step " + step + ", "
                    + kind.handle.apply(here).type().name();
            switch (random.nextInt(6)) {
                case 0 -> kind.change(here, number);
                case 1 ->
                    here.update(tx -> {
                        kind.change(tx, number);
                        assertEquals(kind.reader(tx).get(), reader.get(), place);
                    });
                case 2 ->
                    assertThrows(
                            UnsupportedOperationException.class,
                            () -> here.update(tx -> {
                                kind.change(tx, number);
                                often(reader);
                                throw new UnsupportedOperationException();
                            }));
                case 3, 4 -> {
                    peer.receiveAll(here.deltasSince(peer.version()));
                    kind.change(peer, number);
                    here.receiveAll(random.nextBoolean() ? List.copyOf(pushes) : peer.deltasSince(here.version()));
                }
                default -> {
                    seconds.addAndGet(3L * number);
                    here.parts().tick();
                    pick(random.nextInt(10), here::expire, here::compact, here::checkpoint);
                }
            }
            Object live = here.updateAndGet(tx -> kind.reader(tx).get());
            assertEquals(live, reader.get(), place);
            assertEquals(live, often(reader), place);
        }
    }

    @Test
    void handle_followsAnObjectWhoseEntryIsReplaced() {
        Replica replica = builder(1).open();
        ReplicatedCounter kept = replica.counter(NAME);
        kept.increment();
        often(kept::value);
        ReplicaState state = replica.parts().state();

        replica.parts().readTogether(() -> {
            state.replace(entryOf(replica), entryOf(replica).copy());
            return true;
        });
        replica.counter(NAME).increment();

        assertEquals(2, kept.value());
    }

    @Test
    void objectThatIsChangedOften_publishesNothing() {
        Replica replica = builder(1).open();
        for (int step = 0; step < 4 * OFTEN; step++) {
            if (step % 32 == 0) {
                replica.set(NAME).add(step);
            }
            assertTrue(replica.set(NAME).contains(0));
            assertNull(entryOf(replica).published());
        }
    }

    @Test
    void mutableRecord_isBuiltForEachReader() {
        ReplicatedDocument document = builder(1).open().document(NAME);
        document.write(new Basket(List.of("tea")));

        document.read(Basket.class).items().clear();
        document.find(Basket.class).orElseThrow().items().clear();

        assertEquals(List.of("tea"), document.read(Basket.class).items());
        assertEquals(List.of("tea"), document.find(Basket.class).orElseThrow().items());
    }

    @Test
    void record_isReadAgainAfterANewDescriptionOfAClass_andIsFreedWithTheKeptReads() {
        Replica replica = builder(1).open();
        ReplicatedDocument document = replica.document(NAME);
        document.write(new Settings("dark", 3));
        Settings first = document.read(Settings.class);
        assertSame(first, document.read(Settings.class));

        replica.parts()
                .state()
                .foreignClasses()
                .add(Codec.builder().register(Settings.class, 100).build().layouts());
        assertNotSame(first, document.read(Settings.class));

        ReplicaHeap.dropKeptReads(replica);
        assertNull(entryOf(replica).published());
    }

    @Test
    void closedReplica_isStillRead() {
        Replica replica = builder(1).open();
        ReplicatedFlag flag = replica.flag(NAME);
        flag.enable();
        often(flag::isEnabled);

        replica.close();

        assertTrue(flag.isEnabled());
        assertFalse(replica.document("absent").exists());
    }
}
