// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.house.Scale;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpSequence;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.replica.HeldEntries.CountedKey;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.types.TypeRows;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An answer, a snapshot or an export encodes or hashes a bounded number of entries in one hold of the lock, whatever the size of an object.
 * It ends beside a writer, and waits for the disk at most once for each message.
 */
@Tag("slow")
final class ShortHoldsTest {

    private static final String NAME = "data";
    private static final Duration LEASE = Duration.ofDays(1);
    private static final int BOUND = 20_000;

    /* All types are tried with the limits and the bound divided by this. */
    private static final int DIVISOR = 256;
    private static final int PART = BatchLimits.STANDARD.partDots() / DIVISOR;

    private static final String WITHOUT_MANY_VALUES = ".*(counter|flag|register|text)|distinct-count.*|reservations";
    private static final Map<String, BiConsumer<ReplicaObjects, List<CountedKey>>> TYPES = new LinkedHashMap<>();

    private final HeldEntries held = new HeldEntries();
    private final List<String> tooLong = new ArrayList<>();
    private BatchLimits limits = BatchLimits.STANDARD;
    private int bound = BOUND;
    private long nanos;

    @TempDir
    Path directory;

    static {
        TYPES.put("add-wins-set", (it, keys) -> it.set(NAME).addAll(keys));
        TYPES.put("remove-wins-set", (it, keys) -> it.removeWinsSet(NAME).addAll(keys));
        TYPES.put(
                "last-writer-wins-set", (it, keys) -> it.lastWriterWinsSet(NAME).addAll(keys));
        TYPES.put("two-phase-set", (it, keys) -> it.twoPhaseSet(NAME).addAll(keys));
        TYPES.put("grow-only-set", (it, keys) -> it.growOnlySet(NAME).addAll(keys));
        TYPES.put("sequence", (it, keys) -> it.list(NAME).addAll(keys));
        TYPES.put("movable-list", (it, keys) -> it.movableList(NAME).addAll(keys));
        TYPES.put("last-writer-wins-register", (it, keys) -> it.register(NAME).assign(keys));
        TYPES.put(
                "multi-value-register",
                (it, keys) -> it.multiValueRegister(NAME).assign(keys));
        each("confirmation-set", (it, key) -> it.confirmationSet(NAME).confirm(key));
        each("last-writer-wins-map", (it, key) -> it.map(NAME).put(key, 1));
        each("multi-map", (it, key) -> it.multiMap(NAME).put("all", key));
        each("counter-map", (it, key) -> it.counterMap(NAME).increment(key));
        each("causal-log", (it, key) -> it.causalLog(NAME).append(key));
        each(
                "document",
                (it, key) ->
                        it.document(NAME).update(document -> document.at("all").add(key)));
        each("map of sets", (it, key) -> it.mapOf(NAME, AddWinsSet.type()).update(key, set -> set.add(1)));
        each("expiring-map", (it, key) -> it.expiringMap(NAME).put(key, 1, LEASE));
        each("map of leases", (it, key) -> it.mapOf(NAME, ExpiringMap.type()).update(1, map -> map.put(key, 1, LEASE)));
        operations(OpGrowOnlySet.<CountedKey>type(), OpGrowOnlySet::add);
        operations(OpTwoPhaseSet.<CountedKey>type(), OpTwoPhaseSet::add);
        operations(OpAddWinsSet.<CountedKey>type(), OpAddWinsSet::add);
        operations(OpRemoveWinsSet.<CountedKey>type(), OpRemoveWinsSet::add);
        operations(OpLastWriterWinsMap.<CountedKey, Integer>type(), (map, key) -> map.put(key, 1));
        operations(OpCounterMap.<CountedKey>type(), OpCounterMap::increment);
        operations(OpCausalLog.<CountedKey>type(), OpCausalLog::append);
        operations(OpSequence.<CountedKey>type(), (list, key) -> list.add(list.size(), key));
        operations(MovableTree.<CountedKey, String>type(), MovableTree::addTop);
    }

    private static void each(String type, BiConsumer<ReplicaObjects, CountedKey> add) {
        TYPES.put(type, (objects, keys) -> keys.forEach(key -> add.accept(objects, key)));
    }

    private static <T extends OpCrdt<O, S, C>, O, S extends Delta<S>, C> void operations(
            OpType<T, O, S> type, BiFunction<T, CountedKey, O> add) {
        each(type.name(), (objects, key) -> objects.operations(NAME, type).update(live -> add.apply(live, key)));
    }

    static Set<String> types() {
        return TYPES.keySet();
    }

    @Test
    void everyTypeThatHoldsManyValuesOfTheApplication_isTried() {
        Set<String> others = Stream.concat(
                        TypeRows.stateBased().stream().map(CrdtType::name),
                        TypeRows.operationBased().stream().map(OpType::name))
                .filter(type -> !TYPES.containsKey(type))
                .filter(type -> !type.matches(WITHOUT_MANY_VALUES))
                .collect(Collectors.toSet());
        assertEquals(
                Set.of(),
                others,
                "add a line that fills each of these types to the static block of ShortHoldsTest."
                        + " If a type cannot hold many values of the application, add its name to ShortHoldsTest.WITHOUT_MANY_VALUES instead");
    }

    @ParameterizedTest
    @MethodSource("types")
    void everyType_onBothSidesOfEachLimit(String type) {
        limits = limits.withParts(limits.partBytes() / DIVISOR, PART).withRecentEvents(2);
        bound = BOUND / DIVISOR;
        int whole = limits.wholeDots();
        int[] sizes = Scale.isFull()
                ? new int[] {whole, whole + 1, PART / 4, PART / 2, PART / 2 + 2, PART, PART + 1, 16 * PART}
                : new int[] {whole + 1, PART, PART + 1, 4 * PART};
        for (int size : sizes) {
            sweep(type, size);
        }
        assertEquals(List.of(), tooLong);
    }

    @ParameterizedTest
    @ValueSource(strings = {"add-wins-set", "grow-only-set"})
    @Tag("long")
    void standardLimits(String type) {
        sweep(type, BOUND + 1_000);
        assertEquals(List.of(), tooLong);
    }

    @Test
    void transactionOnManyObjects_isEncodedOutsideTheLock() {
        Replica sender = builder().open();
        sender.update(tx -> {
            for (int object = 0; object < 30; object++) {
                tx.set("set/" + object).addAll(keys(500));
                tx.growOnlySet("grow-only/" + object).addAll(keys(500));
            }
        });
        serve("a group", sender, builder().open());
        assertEquals(List.of(), tooLong);
    }

    @Test
    void oneChangeInEachOfManyLargeSets_takesOneMessage() {
        limits = limits.withParts(limits.partBytes(), PART).withRecentEvents(0);
        Replica sender = builder().open();
        Replica peer = builder().open();
        for (int size : new int[] {2 * PART, 1}) {
            sender.deltasSince(peer.version()).forEach(peer::receive);
            for (int object = 0; object < 50; object++) {
                sender.set("set/" + object).addAll(keys(size));
            }
        }
        List<byte[]> answer = sender.deltasSince(peer.version());
        assertEquals(2, answer.size(), "the rows, and the end of the answer");
        answer.forEach(peer::receive);
        assertEquals(RandomEdits.values(sender), RandomEdits.values(peer));
    }

    @ParameterizedTest
    @ValueSource(strings = {"answer", "messages", "snapshot", "export"})
    void workInSteps_endsBesideAWriterThatNeverPauses_andSharesItsFlushes(String work) {
        limits = limits.withParts(limits.partBytes() / DIVISOR, PART).withRecentEvents(2);
        CountedDisk disk = new CountedDisk();
        Replica sender = builder().storage(disk).open();
        Replica peer = builder().open();
        List<CountedKey> early = keys(16 * PART);
        sender.set(NAME).addAll(early);
        byte[] request = Talk.encode(new Message.Pull(peer.version(), false));
        List<byte[]> messages = new ArrayList<>();
        Runnable call = switch (work) {
            case "answer" -> () -> sender.receive(request).replies().forEachRemaining(messages::add);
            case "messages" -> () -> sender.messagesSince(peer.version()).forEachRemaining(messages::add);
            case "snapshot" -> sender::checkpoint;
            default -> () -> sender.exportTo(directory.resolve("export"));
        };
        writeAfterEachKey(sender, disk, 10 * early.size());

        int flushes = disk.flushesOf(() -> held.step(sender, () -> {
            call.run();
            return true;
        }));

        assertTrue(sender.set(NAME).size() > early.size(), "the writer has not run");
        assertTrue(flushes <= messages.size() + 1, flushes + " flushes for " + messages.size() + " messages");
    }

    /* For each key that the work reads, the writer adds two. */
    private void writeAfterEachKey(Replica replica, CountedDisk disk, int mostKeys) {
        held.outsideTheLock = new Runnable() {
            @Override
            public void run() {
                assertTrue(replica.set(NAME).size() < mostKeys, "the work does not end");
                held.outsideTheLock = () -> {};
                disk.asAnotherThread(() -> replica.set(NAME).addAll(keys(2)));
                held.outsideTheLock = this;
            }
        };
    }

    private ReplicaBuilder builder() {
        return Replica.builder("replica")
                .codec(held.codec)
                .batchLimits(limits)
                .retention(Duration.ZERO)
                .ticker(() -> nanos);
    }

    private List<CountedKey> keys(int count) {
        return Stream.generate(held::newKey).limit(count).toList();
    }

    /* The writes are old enough for the ages of leases to be recorded. */
    private void write(ReplicaObjects objects, String type, int count) {
        TYPES.get(type).accept(objects, keys(count));
        nanos += Duration.ofSeconds(2).toNanos();
    }

    private void sweep(String type, int size) {
        ReplicaBuilder stored = builder().storage(new InMemoryStorage());
        Replica peer = builder().open();
        try (Replica sender = stored.open()) {
            write(sender, type, size);
            serve("first copy of " + size, sender, peer);
            write(sender, type, 1);
            serve("one change beside " + size, sender, peer);
            write(sender, type, size);
            serve("catch-up of " + size, sender, peer);
            sender.update(tx -> {
                write(tx, type, 1);
                tx.counter("stock").increment();
            });
            serve("transaction beside " + size, sender, builder().open());
            run("snapshot of " + size, sender, sender::checkpoint);
            run("export of " + size, sender, () -> sender.exportTo(directory.resolve("export")));
            run(
                    "messages of " + size,
                    sender,
                    () -> sender.messagesSince(VersionVector.empty()).forEachRemaining(message -> {}));
        }
        try (Replica sender = stored.open()) {
            if (type.equals(
                    MovableTree.type().name())) { // a tree applies its loaded operations at the first use, in one hold
                sender.operations(NAME, MovableTree.type()).read(MovableTree::tops);
            }
            serve("restart with " + size, sender, peer);
            sender.set("dropped").add(1);
            sender.set("dropped").delete();
            sender.compact();
            write(sender, type, 1);
            serve("scan of " + size, sender, peer);
            assertEquals(1, peer.stats().scansCompleted());
        }
    }

    private void run(String work, Replica replica, Runnable call) {
        int uses = held.uses();
        held.step(replica, () -> {
            call.run();
            return true;
        });
        assertTrue(held.uses() > uses, work + " has used no key");
        check(work);
    }

    /* A digest takes time for what has changed since the previous one, so the first is not counted. */
    private void serve(String work, Replica sender, Replica peer) {
        for (byte[] request : Talk.replies(peer, sender.digest())) {
            answer(request, sender, peer);
        }
        assertEquals(sender.version(), peer.version(), work);
        check(work);
    }

    private void answer(byte[] request, Replica sender, Replica peer) {
        Iterator<byte[]> answer =
                held.step(sender, () -> sender.receive(request).replies());
        while (answer.hasNext()) {
            for (byte[] next : Talk.replies(peer, held.step(sender, answer::next))) {
                answer(next, sender, peer);
            }
        }
    }

    private void check(String work) {
        int most = held.takeMost();
        if (most > bound) {
            tooLong.add(work + ": " + most);
        }
    }
}
