// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.failures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.ReplicaObjects;

/**
 * After any history of calls, failed ones included, the objects open again with every write that has returned, and a peer agrees. A call that
 * has failed may or may not have taken effect. Replay one history with {@code -Dcrdt4j.seed=SEED}.
 */
public final class ReopeningLaw {

    public static final Codec CODEC = Codec.builder()
            .register(Item.class, 100, Item::written, Item::read)
            .register(FaultyValues.Nameless.class, 101)
            .register(FaultyValues.Forgetful.class, 102)
            .build();

    private static final int ITEMS = 24;

    /** A way to keep objects, such as a replica with a storage or a space. */
    public interface Way {

        ReplicaObjects objects();

        void transaction(Consumer<ReplicaObjects> changes);

        /** Adds a listener of all objects. */
        void listen(Runnable listener);

        /** Does what the manual asks for after a failed call, and returns whether that was to open the objects again. */
        boolean recover();

        /** Closes the objects and opens them again. A replica must keep its identity. */
        void reopen();

        /** Returns a peer when it has got all changes. */
        ReplicaObjects peer();

        /** Makes a change at the peer, and returns the call that receives it. Returns null if the application makes no such calls. */
        default Runnable changeAtPeer(Consumer<ReplicaObjects> change) {
            return null;
        }

        /** Runs after each call, for example to write a portion of a snapshot. */
        default void afterCall() {}
    }

    private final Way way;
    private final Random random;
    private final List<String> history = new ArrayList<>();

    /* for each holder, whether an item has to be present or absent; an item of a failed call may be either */
    private final Map<Holder, Map<Integer, Boolean>> expected = new HashMap<>();

    private ReopeningLaw(Way way, long seed) {
        this.way = way;
        random = new Random(seed * 0x9E37_79B9_7F4A_7C15L);
        Holder.ALL.forEach(holder -> expected.put(holder, new TreeMap<>()));
    }

    public static LongStream seeds(int histories) {
        Long only = Long.getLong("crdt4j.seed");
        return only == null ? LongStream.range(0, Scale.of(histories)) : LongStream.of(only);
    }

    /** Plays one history, with some restarts at even distances. */
    public static void check(Way way, long seed, int restarts, int callsPerRun) {
        ReopeningLaw law = new ReopeningLaw(way, seed);
        law.play(seed, restarts, () -> law.run(callsPerRun));
    }

    /** Plays a history beside objects with values that change or whose methods always throw. It has no peer, which would refuse those objects. */
    public static void checkBesideFaultyValues(Way way, long seed, int restarts, int callsPerRun) {
        ReopeningLaw law = new ReopeningLaw(way, seed);
        FaultyValues faulty = new FaultyValues(law.random);
        law.play(seed, restarts, () -> law.runBeside(faulty, callsPerRun));
    }

    private void runBeside(FaultyValues faulty, int calls) {
        for (int call = 0; call < calls; call++) {
            faulty.call(way, history);
            Holder holder = Holder.ALL.get(random.nextInt(Holder.ALL.size()));
            Item item = new Item(random.nextInt(ITEMS));
            holder.add().accept(way.objects(), List.of(item));
            expected.get(holder).put(item.number, true);
            way.afterCall();
        }
        Map<Holder, List<Integer>> before = contents(way.objects());
        way.reopen();
        history.add("reopened");
        assertAgree(before, way.objects(), "after reopening");
    }

    private void play(long seed, int restarts, Runnable oneRun) {
        try {
            for (int run = 0; run < restarts; run++) {
                oneRun.run();
            }
        } catch (RuntimeException | AssertionError broken) {
            history.forEach(step -> System.out.println("seed " + seed + ": " + step));
            throw new AssertionError("seed " + seed + ": " + broken, broken);
        }
    }

    private void run(int calls) {
        int listensFrom = random.nextInt(calls);
        for (int call = 0; call < calls; call++) {
            if (call == listensFrom) {
                way.listen(() -> Fault.pass(Fault.Site.LISTENER));
            }
            call(Holder.ALL.get(random.nextInt(Holder.ALL.size())));
            way.afterCall();
            if (random.nextInt(calls) == 0) {
                assertAgree(contents(way.objects()), way.peer(), "at the peer");
            }
        }
        Map<Holder, List<Integer>> before = contents(way.objects());
        way.reopen();
        history.add("reopened");
        assertAgree(before, way.objects(), "after reopening");
        assertAgree(before, way.peer(), "at the peer after reopening");
    }

    private void call(Holder holder) {
        boolean adds = holder.remove() == null || random.nextInt(3) > 0;
        List<Item> items =
                random.ints(1 + random.nextInt(4), 0, ITEMS).mapToObj(Item::new).toList();
        Consumer<ReplicaObjects> change = at -> (adds ? holder.add() : holder.remove()).accept(at, items);
        boolean isTransaction = random.nextInt(4) == 0;
        Runnable call = isTransaction ? () -> way.transaction(change) : () -> change.accept(way.objects());
        Fault fault = new Fault(random);
        Runnable reception = random.nextInt(6) == 0 ? way.changeAtPeer(change) : null;
        if (reception != null) {
            receive(reception, fault, holder.name() + (adds ? " gets " : " loses ") + items);
            items.forEach(item -> expected.get(holder).put(item.number, adds));
            return;
        }
        Throwable failure = fault.during(call);
        history.add(holder.name()
                + (adds ? " adds " : " removes ")
                + items
                + (isTransaction ? " in a transaction" : "")
                + (fault.hasHappened() ? ", with " + fault : ""));
        if (failure == null) {
            items.forEach(item -> expected.get(holder).put(item.number, adds));
            return;
        } else if (!fault.hasHappened() || fault.site == Fault.Site.LISTENER) {
            throw new AssertionError("a call has failed without a reason: " + failure, failure);
        } else if (fault.site == Fault.Site.FUNCTION) {
            assertSame(fault.thrown, failure);
        }
        items.forEach(item -> expected.get(holder).remove(item.number, !adds));
        if (way.recover()) {
            history.add("stopped and reopened");
            assertTrue(fault.mayStopTheReplica(), "the replica has stopped");
        }
    }

    /* A transport sends again what has not arrived. */
    private void receive(Runnable reception, Fault fault, String what) {
        Throwable failure = fault.during(reception);
        history.add(what + " from the peer" + (fault.hasHappened() ? ", with " + fault : ""));
        assertTrue(failure == null || fault.hasHappened(), () -> "a reception has failed without a reason: " + failure);
        way.recover();
        reception.run();
    }

    /* It also checks the writes that have returned. */
    private Map<Holder, List<Integer>> contents(ReplicaObjects objects) {
        Map<Holder, List<Integer>> contents = new HashMap<>();
        for (Holder holder : Holder.ALL) {
            List<Integer> numbers = holder.numbers(objects);
            expected.get(holder)
                    .forEach((number, isPresent) -> assertEquals(
                            isPresent, numbers.contains(number), () -> holder.name() + " has item " + number));
            contents.put(holder, numbers);
        }
        return contents;
    }

    private static void assertAgree(Map<Holder, List<Integer>> contents, ReplicaObjects other, String where) {
        Holder.ALL.forEach(
                holder -> assertEquals(contents.get(holder), holder.numbers(other), holder.name() + " " + where));
    }
}
