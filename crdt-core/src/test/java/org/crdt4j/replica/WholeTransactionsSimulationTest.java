// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.parts.ReplicaParts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A replica makes transactions between any two messages of its answers, and while it encodes one without its lock. Messages are lost, repeated
 * and late. After each of them, the peer has every transaction whole or not at all.
 *
 * <p>There is one writer, so {@link ProtocolSimulationTest} has the transactions that build on the changes of a third replica. No object of a
 * transaction is dropped, which is a limit of the promise: a scan may show such a transaction in parts.
 */
@Tag("slow")
@Tag("simulation")
final class WholeTransactionsSimulationTest {

    enum Way {
        FIRST_COPY,
        CATCH_UP,
        SCAN,
        REPAIR,
        /** The messages of {@code messagesSince}, which a topic carries. */
        WITHOUT_REQUEST,
        /** The download that a server of spaces makes. */
        DEVICE
    }

    record Mark(int number) {}

    private record Flight(Replica from, Replica to, Iterator<byte[]> messages) {}

    private static final int OBJECTS = 6;

    private int pieces;
    private int writesWithinMessages;
    private int scans;
    private int repairs;

    @ParameterizedTest
    @EnumSource
    void peer_hasEachTransactionWholeOrNotAtAll(Way way) {
        for (long seed : Scale.seeds(20, 200)) {
            try {
                new Run(way, seed).play();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(way + ", -Dcrdt4j.seed=" + seed + ": " + failure, failure);
            }
        }
        if (!Scale.isReplay()) {
            assertTrue(pieces > 0 || way == Way.REPAIR, "a repair has whole rows, and all other answers have pieces");
            assertTrue(writesWithinMessages > 0 || way == Way.DEVICE, "only a download is made in one hold");
            assertTrue(scans > 0 || way != Way.SCAN);
            assertTrue(repairs > 0 || way != Way.REPAIR);
        }
    }

    private final class Run {

        private final Way way;
        private final Random random;
        private final BatchLimits limits;
        private final Codec codec = Codec.builder()
                .register(Mark.class, 100, this::encode, (Integer number) -> new Mark(number))
                .build();
        private final Replica sender;
        private final Replica peer;
        private final List<Flight> flights = new ArrayList<>();
        private final Map<Mark, List<Integer>> transactions = new HashMap<>();
        private int marks;
        private int writesLeft;
        private boolean isAnswering;

        Run(Way way, long seed) {
            this.way = way;
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            limits = new BatchLimits(random.nextInt(4) == 0 ? 1 : 400, 1 + random.nextInt(2 * OBJECTS), 2)
                    .withParts(random.nextBoolean() ? 100 : 10_000, 16)
                    .withRecentEvents(random.nextInt(3));
            sender = open(1);
            peer = open(2);
        }

        private Replica open(long id) {
            return Replica.builder("replica" + id)
                    .id(ReplicaId.of(id))
                    .codec(codec)
                    .batchLimits(limits)
                    .retention(Duration.ZERO)
                    .time(() -> Instant.EPOCH)
                    .ticker(() -> 0)
                    .open();
        }

        void play() {
            prepare();
            writesLeft = 1 + random.nextInt(8);
            for (int round = 0; round < 3; round++) {
                start();
                deliver(random.nextBoolean());
            }
            writesLeft = 0;
            for (int round = 0; round < 40 && !isEqual(); round++) {
                start();
                deliver(false);
            }
            assertEquals(RandomEdits.values(sender), RandomEdits.values(peer));
            assertEquals(sender.version(), peer.version());
            int divergences = (int) (sender.stats().divergences() + peer.stats().divergences());
            assertTrue(divergences == 0 || way == Way.REPAIR, "a false alarm");
            repairs += divergences;
            Invariants.check(peer);
        }

        private boolean isEqual() {
            return sender.version().equals(peer.version())
                    && RandomEdits.values(sender).equals(RandomEdits.values(peer));
        }

        private void prepare() {
            if (way == Way.REPAIR) {
                diverge();
                return;
            }
            fill(sender, random);
            sender.set("o5 dropped").add(0);
            sender.set("o5 dropped later").add(0);
            if (way == Way.CATCH_UP || (way != Way.FIRST_COPY && random.nextBoolean())) {
                Talk.among(sender, peer);
                fill(sender, random);
            }
            if (way == Way.SCAN || (way != Way.CATCH_UP && random.nextInt(3) == 0)) {
                sender.set("o5 dropped").delete();
                sender.compact();
            }
            if (random.nextInt(3) == 0) {
                transact();
            }
        }

        /* two lives of the sender use the same event numbers for other objects */
        private void diverge() {
            Replica lost = open(1);
            long history = random.nextLong();
            for (Replica life : List.of(lost, sender)) {
                marks = 0;
                fill(life, new Random(history));
                for (int step = 0; step < 3; step++) {
                    life.set(name(life == lost ? 0 : 4)).add(-step);
                }
            }
            Talk.among(lost, peer);
        }

        private void fill(Replica replica, Random sizes) {
            for (int object = 0; object < OBJECTS; object++) {
                for (int left = sizes.nextBoolean() ? sizes.nextInt(4) : sizes.nextInt(40); left > 0; left--) {
                    add(replica, object, new Mark(marks++));
                }
            }
        }

        private Integer encode(Mark mark) {
            if (isAnswering && !sender.parts().lock().isHeld() && writesLeft > 0 && random.nextInt(30) == 0) {
                isAnswering = false;
                writesWithinMessages++;
                CompletableFuture.runAsync(this::write)
                        .orTimeout(2, TimeUnit.MINUTES)
                        .join();
                isAnswering = true;
            }
            return mark.number;
        }

        private void write() {
            writesLeft--;
            int kind = random.nextInt(8);
            if (kind == 0 && way != Way.REPAIR) {
                sender.set("o5 dropped later").delete();
                sender.compact();
            } else if (kind == 1) {
                add(sender, random.nextInt(OBJECTS), new Mark(marks++));
            } else {
                List<byte[]> pushes = Talk.pushes(sender, same -> transact());
                if (random.nextInt(4) == 0) {
                    flights.add(new Flight(sender, peer, pushes.iterator()));
                }
            }
        }

        /* it may create objects too */
        private void transact() {
            Mark mark = new Mark(marks++);
            List<Integer> objects = random.ints(0, OBJECTS + 1)
                    .distinct()
                    .limit(2 + random.nextInt(2))
                    .boxed()
                    .toList();
            sender.update(tx -> objects.forEach(object -> add(tx, object, mark)));
            transactions.put(mark, objects);
        }

        private void start() {
            Iterator<byte[]> first = switch (way) {
                case WITHOUT_REQUEST -> sender.messagesSince(peer.version());
                case DEVICE -> download(peer.version()).iterator();
                default -> List.of(sender.digest()).iterator();
            };
            flights.add(new Flight(sender, peer, first));
        }

        /* a server makes all messages in one hold of the lock */
        private List<byte[]> download(VersionVector seen) {
            ReplicaParts parts = sender.parts();
            return parts.lock()
                    .changing(() -> seen.covers(parts.state().version())
                            ? List.of()
                            : parts.deltasSince(seen, bytes -> true).orElseThrow());
        }

        private void deliver(boolean hasFaults) {
            while (!flights.isEmpty()) {
                Flight flight = flights.get(hasFaults ? random.nextInt(flights.size()) : 0);
                if (!flight.messages.hasNext()) {
                    flights.remove(flight);
                    continue;
                }
                isAnswering = flight.from == sender;
                byte[] message = flight.messages.next();
                isAnswering = false;
                int fate = hasFaults ? random.nextInt(12) : -1;
                if (fate == 0 || fate == 1) { // late or repeated
                    flights.add(
                            new Flight(flight.from, flight.to, List.of(message).iterator()));
                }
                if (fate != 1 && fate != 2) {
                    receive(flight, message);
                }
                if (writesLeft > 0 && random.nextInt(3) == 0) {
                    write();
                }
            }
        }

        private void receive(Flight flight, byte[] message) {
            Message decoded = Talk.decode(message);
            pieces += decoded instanceof Message.Piece ? 1 : 0;
            scans += decoded instanceof Message.RangeRows ? 1 : 0;
            flights.add(new Flight(
                    flight.to, flight.from, flight.to.receive(message).replies()));
            transactions.forEach((mark, objects) -> {
                List<Integer> arrived = objects.stream()
                        .filter(object -> has(peer, object, mark))
                        .toList();
                assertTrue(
                        arrived.isEmpty() || arrived.equals(objects),
                        () -> "of a transaction on " + objects + ", the peer has " + arrived);
            });
        }
    }

    private static String name(int object) {
        return "o" + object;
    }

    private static void add(ReplicaObjects objects, int object, Mark mark) {
        switch (object % 4) {
            case 0 -> objects.set(name(object)).add(mark);
            case 1 -> objects.map(name(object)).put(mark, "value");
            case 2 -> objects.growOnlySet(name(object)).add(mark);
            default ->
                objects.operations(name(object), OpAddWinsSet.<Mark>type()).update(set -> set.add(mark));
        }
    }

    private static boolean has(Replica replica, int object, Mark mark) {
        return switch (object % 4) {
            case 0 -> replica.set(name(object)).contains(mark);
            case 1 -> replica.map(name(object)).containsKey(mark);
            case 2 -> replica.growOnlySet(name(object)).contains(mark);
            default ->
                replica.operations(name(object), OpAddWinsSet.<Mark>type()).read(set -> set.contains(mark));
        };
    }
}
