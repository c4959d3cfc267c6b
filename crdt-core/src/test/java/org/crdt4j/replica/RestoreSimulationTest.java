// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpPnCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replicas write, restart and are restored without their storage noticing, and exchange changes in every way. In the end each write that some
 * replica has is at all of them exactly once, or a replica still refuses a peer.
 *
 * <p>The repair is not guaranteed, as docs/operate/storage.md says. If replicas have refused each other and a disk is then given up,
 * an operation can depend on one that no replica has any more. It never takes effect, and a counter lacks exactly the operations that wait.
 */
@Tag("simulation")
class RestoreSimulationTest {

    @Test
    void afterRestores_everyWriteCountsOnceOrAPeerIsRefused() {
        int repaired = 0;
        int refused = 0;
        for (long seed : Scale.seeds(60)) {
            Cluster cluster = new Cluster(seed, true);
            if (cluster.isRefusing) {
                refused++;
            } else {
                cluster.assertAllWrites();
                repaired += cluster.hasNewIdentity() ? 1 : 0;
            }
        }
        assertTrue(Scale.isReplay() || repaired > refused, repaired + " repaired, " + refused + " refused");
    }

    @Test
    void operationWhosePredecessorWasOnAGivenUpDisk_neverTakesEffect() {
        Cluster cluster = new Cluster(1016888657, true);

        assertTrue(cluster.hasRefused && !cluster.isRefusing);
        cluster.assertAllWrites();
        for (Site site : cluster.sites) {
            var operations = site.replica.operations("operations", OpPnCounter.type());
            assertEquals(1, operations.pending());
            assertEquals(1, operations.<Long>read(OpPnCounter::value));
        }
    }

    @Test
    void ordinaryRestarts_changeNoIdentityAndRefuseNothing() {
        for (long seed : Scale.seeds(15)) {
            Cluster cluster = new Cluster(seed, false);
            assertFalse(cluster.hasRefused || cluster.hasNewIdentity(), "seed " + seed);
            cluster.assertAllWrites();
        }
    }

    /** What the writes amount to. */
    private static final class Model {
        final Set<Integer> added = new TreeSet<>();
        final Set<Integer> removed = new TreeSet<>();
        final Set<Integer> typed = new TreeSet<>();
        final Set<Integer> listed = new TreeSet<>();
        long counted;
        long nested;
        long operated;
    }

    private static final class Site {
        final ReplicaId id;
        InMemoryStorage disk = new InMemoryStorage();
        InMemoryStorage image;
        Replica replica;

        Site(int number) {
            id = ReplicaId.of(number + 1);
        }
    }

    private static final class Cluster {
        private static final int FIRST_CHARACTER = 0x4E00;

        private final long seed;
        private final Random random;
        private final List<Site> sites = new ArrayList<>();

        /* Each write also enters its index in a set that only grows, which shows whether a replica has it. */
        private final List<Consumer<Model>> writes = new ArrayList<>();

        private final boolean hasPushes;
        private final boolean hasUnmovable;
        private boolean hasRefused;
        private boolean isRefusing;

        Cluster(long seed, boolean hasRestores) {
            this.seed = seed;
            random = new Random(seed);
            hasPushes = random.nextInt(3) == 0;
            hasUnmovable = random.nextInt(6) == 0;
            for (int number = 2 + random.nextInt(2); number > 0; number--) {
                Site site = new Site(sites.size());
                sites.add(site);
                site.replica = builder(site).id(site.id).open();
            }
            steps(6);
            Site restored = any();
            restored.image = copy(restored.disk);
            for (int round = random.nextInt(2); round < 2; round++) {
                steps(12);
                if (hasRestores) {
                    restored.disk = copy(restored.image);
                }
                restart(restored);
                steps(6);
            }
            for (int round = 0; round < 4; round++) {
                isRefusing = false;
                sites.forEach(from -> sites.forEach(to -> compare(from.replica, to.replica)));
            }
        }

        private ReplicaBuilder builder(Site site) {
            return Replica.builder("site")
                    .storage(site.disk)
                    .random(new Random(random.nextLong()))
                    .time(() -> Instant.ofEpochMilli(writes.size()));
        }

        private static InMemoryStorage copy(Storage storage) {
            InMemoryStorage copy = new InMemoryStorage();
            copy.replaceBy(storage.loadSnapshot().orElseThrow());
            storage.loadRecords().forEach(copy::append);
            return copy;
        }

        private Site any() {
            return sites.get(random.nextInt(sites.size()));
        }

        private void restart(Site site) {
            site.replica.close();
            site.replica = builder(site).open();
        }

        private void steps(int count) {
            for (int step = 0; step < count; step++) {
                Site site = any();
                Replica from = site.replica;
                Replica to =
                        sites.get((sites.indexOf(site) + 1 + random.nextInt(sites.size() - 1)) % sites.size()).replica;
                switch (random.nextInt(16)) {
                    case 0 -> restart(site);
                    case 1 -> from.checkpoint();
                    case 2, 3 -> deliver(from, to, List.of(from.digest()).iterator());
                    case 4, 5 -> sendOneWay(to, from.deltasSince(to.version()).iterator());
                    case 6 -> sendOneWay(to, from.messagesSince(VersionVector.empty()));
                    default -> write(from, to);
                }
            }
        }

        private void write(Replica replica, Replica peer) {
            List<byte[]> pushes = new ArrayList<>();
            Subscription sink = hasPushes && random.nextBoolean() ? replica.onPush(pushes::add) : () -> {};
            int index = writes.size();
            replica.update(tx -> {
                writes.add(change(tx, index));
                tx.growOnlySet("writes").add(index);
            });
            sink.close();
            sendOneWay(peer, pushes.iterator());
        }

        private Consumer<Model> change(Transaction tx, int index) {
            List<Integer> present =
                    List.copyOf(new TreeSet<>(tx.<Integer>set("set").snapshot()));
            int kind = random.nextInt(hasUnmovable ? 8 : 6);
            if (kind == 0 && !present.isEmpty()) {
                int element = present.get(random.nextInt(present.size()));
                tx.set("set").remove(element);
                return model -> model.removed.add(element);
            } else if (kind <= 2) {
                tx.set("set").add(index);
                return model -> model.added.add(index);
            } else if (kind == 3) {
                tx.counter("counter").increment();
                tx.pnCounter("pn").increment();
                return model -> model.counted++;
            } else if (kind == 4) {
                tx.counterMap("counts").increment("key", index + 1);
                return model -> model.nested += index + 1;
            } else if (kind == 5) {
                ReplicatedText text = tx.text("text");
                text.insert(random.nextInt(text.length() + 1), Character.toString(FIRST_CHARACTER + index));
                return model -> model.typed.add(FIRST_CHARACTER + index);
            } else if (kind == 6) {
                tx.movableList("list").add(index);
                return model -> model.listed.add(index);
            }
            tx.operations("operations", OpPnCounter.type()).update(counter -> counter.increment(1));
            return model -> model.operated++;
        }

        private void compare(Replica from, Replica to) {
            if (from != to) {
                deliver(from, to, List.of(from.digest()).iterator());
                from.parts()
                        .audit()
                        .ifPresent(audit -> deliver(from, to, List.of(audit).iterator()));
            }
        }

        private record Envelope(Replica from, Replica to, Iterator<byte[]> messages) {}

        private void deliver(Replica from, Replica to, Iterator<byte[]> messages) {
            Deque<Envelope> open = new ArrayDeque<>(List.of(new Envelope(from, to, messages)));
            for (int count = 0; !open.isEmpty(); count++) {
                assertTrue(count < 1_000, "the exchange ends, seed " + seed);
                Envelope next = open.remove();
                next.messages.forEachRemaining(
                        message -> open.add(new Envelope(next.to, next.from, receive(next.to, message))));
            }
        }

        private void sendOneWay(Replica to, Iterator<byte[]> messages) {
            messages.forEachRemaining(message -> receive(to, message));
        }

        private Iterator<byte[]> receive(Replica to, byte[] message) {
            try {
                return to.receive(message).replies();
            } catch (DuplicateReplicaException refusal) {
                hasRefused = true;
                isRefusing = true;
                return List.<byte[]>of().iterator();
            }
        }

        boolean hasNewIdentity() {
            return sites.stream().anyMatch(site -> !site.id.equals(site.replica.id()));
        }

        void assertAllWrites() {
            Set<Integer> known = new TreeSet<>();
            sites.forEach(site ->
                    known.addAll(site.replica.<Integer>growOnlySet("writes").snapshot()));
            Model model = new Model();
            known.forEach(index -> writes.get(index).accept(model));
            model.added.removeAll(model.removed);
            String text = sites.get(0).replica.text("text").toString();
            String where = "seed " + seed;
            assertEquals(List.copyOf(model.typed), text.chars().sorted().boxed().toList(), where);
            for (Site site : sites) {
                restart(site);
                Replica replica = site.replica;
                assertEquals(known, replica.growOnlySet("writes").snapshot(), where);
                assertEquals(model.added, replica.set("set").snapshot(), where);
                assertEquals(model.counted, replica.counter("counter").value(), where);
                assertEquals(model.counted, replica.pnCounter("pn").value(), where);
                assertEquals(model.nested, replica.counterMap("counts").get("key"), where);
                assertEquals(text, replica.text("text").toString(), where);
                assertEquals(
                        model.listed, Set.copyOf(replica.movableList("list").snapshot()), where);
                assertOperations(model.operated, replica, where);
            }
        }

        private void assertOperations(long expected, Replica replica, String where) {
            var operations = replica.operations("operations", OpPnCounter.type());
            assertTrue(operations.pending() == 0 || hasRefused, "an operation waits without a refusal, " + where);
            assertEquals(expected - operations.pending(), operations.<Long>read(OpPnCounter::value), where);
        }
    }
}
