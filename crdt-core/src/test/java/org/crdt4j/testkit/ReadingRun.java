// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.SmallMessages;

/**
 * Four replicas on a network that loses, repeats and reorders messages, and a reader who reads after every step. Wherever the token of a read
 * is accepted later, the data must not be older.
 *
 * <p>What is older is decided without versions. Data is older if merging the earlier read into it changes its value; a dropped object
 * cannot be merged. If the writers take turns, the object has one history, and data is also older if it has an earlier place in it.
 */
final class ReadingRun<T> {

    /** Takes a token at a replica; the result says whether a replica accepts it now. */
    interface Tokens extends Function<Replica, Predicate<Replica>> {}

    static final String OLDER = "older data than before";

    private static final String KEY = "read";
    private static final int REPLICAS = 4;
    private static final int STEPS = 60;
    private static final int RECENT_READS = 12;
    private static final Duration RETENTION = Duration.ofMinutes(1);

    /* The changes of BuiltinCosts expect the elements up to about four times their number. */
    private static final int ELEMENTS = 36;
    private static final int CHANGES = 8;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Envelope(int from, int to, byte[] message) {}

    /**
     * What a replica shows.
     *
     * @param place the earliest place in the history that the replica can have reached
     * @param counts the counter of each writer, whose events make the gaps between those of the object
     */
    private record Data(Object value, Object state, int place, List<Long> counts) {}

    private record Read(String where, Data data, Predicate<Replica> isAccepted) {}

    private final CostLaws<T> laws;
    private final Placement<T> placement;
    private final String object;
    private final Tokens tokens;
    private final SplittableRandom random;
    private final boolean takesTurns;
    private final boolean hasSmallMessages;

    private final List<Replica> replicas = new ArrayList<>();
    private final List<InMemoryStorage> storages = new ArrayList<>();
    private final List<Data> present = new ArrayList<>();
    private final List<Envelope> network = new ArrayList<>();
    private final List<Read> reads = new ArrayList<>();
    private final List<Object> history = new ArrayList<>();
    private final List<VersionVector> reported = new ArrayList<>();

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private boolean hasDropped;
    private int lastWriter;
    private int added;
    private int changed;

    ReadingRun(CostLaws<T> laws, Placement<T> placement, Tokens tokens, long seed) {
        this.laws = laws;
        this.placement = placement;
        this.object = placement.objectOf(KEY);
        this.tokens = tokens;
        random = new SplittableRandom(seed);
        takesTurns = random.nextBoolean();
        hasSmallMessages = random.nextBoolean();
    }

    void run() {
        for (int number = 0; number < REPLICAS; number++) {
            storages.add(new InMemoryStorage());
            replicas.add(open(number));
            present.add(dataAt(number));
        }
        history.add(contentOf(present.get(0).state));
        fill();
        for (int step = 0; step < STEPS; step++) {
            now = now.plusMillis(1);
            step(random.nextInt(REPLICAS));
        }
        for (int number = 0; number < 2 * REPLICAS; number++) {
            catchUp(number % REPLICAS, (number + 1) % REPLICAS);
        }
        for (Replica replica : replicas) {
            reads.forEach(read -> assertTrue(
                    read.isAccepted.test(replica),
                    () -> replica.name() + " at " + replica.readToken() + " does not accept " + read.where));
        }
        replicas.forEach(Replica::close);
    }

    private Replica open(int number) {
        ReplicaBuilder builder = Replica.builder("replica-" + number)
                .parts()
                .id(ReplicaId.of(number + 1))
                .type(placement.type())
                .storage(storages.get(number))
                .time(() -> now)
                .ticker(() -> 0)
                .retention(RETENTION)
                .random(random.split())
                .listenerExecutor(Runnable::run);
        Replica replica = (hasSmallMessages ? SmallMessages.of(builder) : builder).open();
        replica.onChange(object, change -> reported.add(change.version()));
        replica.onPush(push -> {
            for (int to = 0; to < REPLICAS; to++) {
                if (to != number) {
                    network.add(new Envelope(number, to, push));
                }
            }
        });
        return replica;
    }

    private void fill() {
        write(0, live -> {
            while (added < ELEMENTS) {
                laws.addition().accept(live, added++);
            }
        });
    }

    private void step(int number) {
        int choice = random.nextInt(100);
        if (choice < 14) {
            change(number);
        } else if (choice < 26) {
            count(replicas.get(number), number);
            read(number);
        } else if (choice < 36) {
            network.add(new Envelope(number, other(number), replicas.get(number).digest()));
        } else if (choice < 44) {
            int to = other(number);
            replicas.get(number)
                    .deltasSince(replicas.get(to).version())
                    .forEach(message -> network.add(new Envelope(number, to, message)));
        } else if (choice < 46) {
            restart(number);
        } else if (choice < 49 && takesTurns && placement.type() instanceof CausalType<?, ?, ?>) {
            deleteAndDrop(number);
        } else if (!network.isEmpty()) {
            deliverAny();
        }
    }

    private int other(int number) {
        return (number + 1 + random.nextInt(REPLICAS - 1)) % REPLICAS;
    }

    private static void count(ReplicaObjects objects, int number) {
        objects.counter("count-" + number).increment();
    }

    /* The last replica adds nothing. Only the first one makes the changes that need its own earlier content, such as its rights. */
    private void change(int number) {
        int writer = number % (REPLICAS - 1);
        List<ObjIntConsumer<? super T>> changes = laws.changes();
        boolean isAddition = writer != 0 || changes.isEmpty() || changed == CHANGES || random.nextBoolean();
        if (takesTurns) {
            catchUp(lastWriter, writer);
        } else if (replicas.get(writer).explain(object).isEmpty()) {
            catchUp(0, writer);
        }
        ObjIntConsumer<? super T> change = isAddition ? laws.addition() : changes.get(random.nextInt(changes.size()));
        /* In a tree, an even node needs the one before it, and a removal affects nodes with higher numbers. */
        int element = isAddition ? 2 * added++ + 1 : CHANGES - ++changed;
        write(writer, live -> change.accept(live, element));
    }

    private void write(int writer, Consumer<T> change) {
        if (random.nextInt(3) == 0) {
            replicas.get(writer).update(transaction -> {
                placement.update(transaction, KEY, change);
                count(transaction, writer);
            });
        } else {
            placement.update(replicas.get(writer), KEY, change);
        }
        wrote(writer);
    }

    private void wrote(int writer) {
        lastWriter = writer;
        history.add(contentOf(dataAt(writer).state));
        read(writer);
    }

    /* Peers that are behind then learn of the deletion by a scan, in which no event stands for it. */
    private void deleteAndDrop(int number) {
        Replica replica = replicas.get(number);
        catchUp(lastWriter, number);
        replica.object(object, placement.type()).delete();
        changed = CHANGES;
        hasDropped = true;
        wrote(number);
        replica.digest();
        now = now.plus(RETENTION.multipliedBy(2));
        network.add(new Envelope(number, other(number), replica.digest()));
    }

    private void restart(int number) {
        if (random.nextBoolean()) {
            replicas.get(number).checkpoint();
        }
        replicas.get(number).close();
        replicas.set(number, open(number));
        read(number);
    }

    /* Half of the deliveries take the newest message, so that many answers come to an end. */
    private void deliverAny() {
        int index = random.nextBoolean() ? network.size() - 1 : random.nextInt(network.size());
        Envelope next = random.nextInt(8) == 0 ? network.get(index) : network.remove(index);
        if (random.nextInt(5) > 0) {
            replicas.get(next.to)
                    .receive(next.message)
                    .replies()
                    .forEachRemaining(reply -> network.add(new Envelope(next.to, next.from, reply)));
            read(next.to);
        }
    }

    /* A waiting push that takes effect during a scan ends that scan, so it can take several. */
    private void catchUp(int from, int to) {
        for (int attempt = 0;
                !replicas.get(to).version().covers(replicas.get(from).version());
                attempt++) {
            assertTrue(attempt < 10, "a replica catches up");
            for (byte[] message :
                    replicas.get(from).deltasSince(replicas.get(to).version())) {
                replicas.get(to).receive(message);
                read(to);
            }
        }
    }

    /* Checks the earlier reads against a replica that has changed, and a new read against the others. */
    private void read(int number) {
        Replica replica = replicas.get(number);
        Data data = dataAt(number);
        present.set(number, data);
        reads.subList(Math.max(0, reads.size() - RECENT_READS), reads.size()).forEach(read -> check(read, number));

        Read read = new Read("read " + reads.size() + " at " + replica.name(), data, tokens.apply(replica));
        assertTrue(read.isAccepted.test(replica), "a replica accepts its own token");
        add(read);
        if (!reported.isEmpty()) {
            VersionVector version = reported.get(reported.size() - 1);
            reported.clear();
            add(new Read(
                    "the change " + version + " at " + replica.name(),
                    new Data(data.value, data.state, data.place, List.of()),
                    other -> hasSeen(other, version)));
        }
    }

    private void add(Read read) {
        reads.add(read);
        for (int number = 0; number < REPLICAS; number++) {
            check(read, number);
        }
    }

    static boolean hasSeen(Replica replica, VersionVector version) {
        try {
            return replica.await(version, Duration.ZERO);
        } catch (InterruptedException interruption) {
            throw new AssertionError(interruption);
        }
    }

    private void check(Read read, int number) {
        Data data = present.get(number);
        if (data != read.data && read.isAccepted.test(replicas.get(number)) && isOlder(data, read.data)) {
            throw new AssertionError(OLDER + " at replica-" + number + ": " + data.value + " " + data.counts + " after "
                    + read.where + ": " + read.data.value + " " + read.data.counts);
        }
    }

    private boolean isOlder(Data later, Data earlier) {
        for (int writer = 0; writer < earlier.counts.size(); writer++) {
            if (later.counts.get(writer) < earlier.counts.get(writer)) {
                return true;
            }
        }
        if (later.value.equals(earlier.value)) {
            return false;
        }
        int last = history.lastIndexOf(contentOf(later.state));
        return (last >= 0 && last < earlier.place)
                || (!hasDropped && !valueOf(placement.type(), later).equals(valueOf(placement.type(), later, earlier)));
    }

    /* Equal values can come from different changes, but equal dots cannot. The context is lost when an object is dropped. */
    private static Object contentOf(Object state) {
        return state instanceof Causal<?> causal ? causal.store() : state;
    }

    /* A replica that has later changes without earlier ones is at no place, and keeps its last one. */
    private int placeOf(int number, Object state) {
        if (!takesTurns || history.isEmpty()) {
            return 0;
        }
        int before = present.get(number).place;
        return before + Math.max(0, history.subList(before, history.size()).indexOf(contentOf(state)));
    }

    @SuppressWarnings("unchecked") // the states are those of this type
    private <U extends Crdt<D, C>, D extends Delta<D>, C> Object valueOf(CrdtType<U, D, C> type, Data... merged) {
        U live = type.create(ReplicaContext.of(ReplicaId.of(REPLICAS + 1), new HybridClock(() -> now), () -> 0));
        for (Data data : merged) {
            live.join((D) data.state);
        }
        return live.value();
    }

    private Data dataAt(int number) {
        Replica replica = replicas.get(number);
        List<Long> counts = new ArrayList<>();
        for (int writer = 0; writer < REPLICAS; writer++) {
            counts.add(replica.counter("count-" + writer).value());
        }
        return replica.object(object, placement.type())
                .read(live -> new Data(live.value(), live.state(), placeOf(number, live.state()), counts));
    }
}
