// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** The rights of replicas that have left can be used exactly once, in whatever order the replicas leave and their changes arrive. */
class RightsAfterLeavingTest {

    private final Random random = new Random(1);

    private Replica replica() {
        return Replica.builder("pod")
                .id(ReplicaId.random(random))
                .random(random)
                .open();
    }

    private Replica withSeats(long seats) {
        Replica replica = replica();
        replica.boundedCounter("seats").increment(seats);
        return replica;
    }

    /** Sells what a replica can sell without its peers. */
    private static long sellAll(Replica replica) throws InterruptedException {
        var seats = replica.boundedCounter("seats");
        long sold = 0;
        while (seats.requestRights(1, Duration.ZERO)) {
            seats.decrement(1);
            sold++;
        }
        return sold;
    }

    @Test
    void keeperOfAnUnusedIdentity_answersRequestsForItsRights() throws Exception {
        Replica old = withSeats(100);
        Replica keeper = withSeats(1);
        Replica seller = withSeats(1);
        old.parts().succession().leave(keeper.id());
        Talk.among(old, keeper, seller);
        BlockingQueue<byte[]> requests = new LinkedBlockingQueue<>();
        seller.onPush(requests::add);
        FutureTask<Boolean> asking =
                new FutureTask<>(() -> seller.boundedCounter("seats").requestRights(31, Duration.ofMinutes(2)));
        new Thread(asking).start();
        keeper.receive(requests.take());
        Talk.exchange(keeper, seller);
        assertTrue(asking.get());
        assertEquals(102, sellAll(seller) + sellAll(keeper));
    }

    @Test
    void loanThatOvertakesTheIncrement_isNoOverdraft() throws InterruptedException {
        Replica old = withSeats(5);
        Replica keeper = replica();
        keeper.counter("requests").increment();
        old.parts().succession().leave(keeper.id());
        Talk.exchange(old, keeper);
        Replica late = replica();
        keeper.onPush(late::receive);
        assertTrue(keeper.boundedCounter("seats").requestRights(1, Duration.ZERO));
        assertEquals(Map.of(), late.boundedCounter("seats").overdrafts());
        assertEquals(5, late.boundedCounter("seats").value());
    }

    @Test
    void saleOfASuccessorThatOvertakesATransfer_isNoOverdraft() throws InterruptedException {
        Replica old = withSeats(5);
        ReplicaId replicaId = old.id();
        Replica keeper = withSeats(1);
        Replica next = replica();
        old.parts().succession().leave(keeper.id());
        Talk.exchange(old, keeper);
        assertTrue(keeper.boundedCounter("seats").requestRights(6, Duration.ZERO));
        assertTrue(keeper.parts().succession().passOn(next.id()));
        Talk.exchange(keeper, next);
        assertEquals(replicaId, next.id());
        Replica giver = withSeats(3);
        giver.boundedCounter("seats").transfer(3, replicaId);
        Talk.exchange(giver, next);

        keeper.receive(Talk.push(next, seller -> seller.boundedCounter("seats").decrement(3)));

        assertEquals(Map.of(), keeper.boundedCounter("seats").overdrafts());
        assertEquals(6, sellAll(keeper));
    }

    @Test
    void rightsThatAreReclaimedDuringALoan_areSoldOnce() throws InterruptedException {
        Replica old = withSeats(5);
        ReplicaId replicaId = old.id();
        Replica keeper = withSeats(1);
        Replica operator = withSeats(1);
        old.parts().succession().leave(keeper.id());
        Talk.among(old, keeper, operator);

        assertTrue(keeper.boundedCounter("seats").requestRights(6, Duration.ZERO));
        operator.reclaimRights(replicaId);
        Talk.exchange(keeper, operator);

        assertEquals(7, sellAll(keeper) + sellAll(operator));
    }

    @Test
    void successorThatLacksALoan_waitsForIt() throws InterruptedException {
        Replica old = withSeats(5);
        ReplicaId replicaId = old.id();
        Replica keeper = withSeats(1);
        Replica next = replica();
        old.parts().succession().leave(keeper.id());
        Talk.among(old, keeper, next);
        List<byte[]> pushes = new ArrayList<>();
        keeper.onPush(pushes::add);
        assertTrue(keeper.boundedCounter("seats").requestRights(6, Duration.ZERO));
        assertTrue(keeper.parts().succession().passOn(next.id()));
        pushes.subList(1, pushes.size()).forEach(next::receive);
        assertEquals(0, sellAll(next));
        next.receive(pushes.get(0));
        assertEquals(replicaId, next.id());
        assertEquals(0, sellAll(next));
    }

    @Test
    void newcomerThatLeavesWhileItIsGivenTheIdentityOfItsHeir_returnsItToTheGiver() throws InterruptedException {
        Replica heir = withSeats(5);
        Replica keeper = withSeats(1);
        Replica newcomer = replica();
        ReplicaId name = newcomer.id();
        newcomer.parts().succession().leave(heir.id());
        heir.parts().succession().leave(keeper.id());
        Talk.exchange(heir, keeper);
        assertTrue(keeper.parts().succession().passOn(name));
        Talk.exchange(newcomer, keeper);
        assertEquals(6, sellAll(keeper));
    }

    @Test
    void keeperWithAStorage_givesAwayOnlyTheUnusedIdentities() throws InterruptedException {
        Replica old = withSeats(5);
        Replica stays = withSeats(1);
        Replica stored =
                Replica.builder("stored").storage(new InMemoryStorage()).open();
        stored.boundedCounter("seats").increment(2);
        old.parts().succession().leave(stored.id());
        Talk.exchange(old, stored);
        stored.parts().succession().leave(stays.id());
        Talk.exchange(stored, stays);
        assertEquals(2, sellAll(stored));
        assertEquals(6, sellAll(stays));
    }

    @Test
    void everySeatIsSoldOnce() throws InterruptedException {
        for (int seed = 0; seed < Scale.of(60); seed++) {
            random.setSeed(seed * 0x9E3779B97F4A7C15L);
            new History("seed " + seed).play();
        }
    }

    /** Peers know a replica by the identity with which it has started. */
    private record Pod(Replica replica, ReplicaId name) {}

    /** Pods start, sell and leave, while single changes arrive in any order. */
    private final class History {
        private final String seed;
        private final List<Pod> all = new ArrayList<>();
        private final List<Pod> running = new ArrayList<>();
        private final List<byte[]> pushes = new ArrayList<>();
        private long free;

        History(String seed) {
            this.seed = seed;
        }

        void play() throws InterruptedException {
            start();
            for (int step = 0; step < 80; step++) {
                Pod pod = any(running);
                step(pod);
                assertEquals(Map.of(), pod.replica.boundedCounter("seats").overdrafts(), seed);
            }
            Replica first = running.get(0).replica;
            all.stream().filter(pod -> pod.replica != first).forEach(pod -> Talk.exchange(pod.replica, first));
            for (int round = 0; round < 3; round++) {
                Talk.among(running.stream().map(Pod::replica).toArray(Replica[]::new));
            }
            for (Pod pod : running) {
                free -= sellAll(pod.replica);
                Invariants.check(pod.replica);
            }
            assertEquals(0, free, seed);
        }

        private void step(Pod pod) throws InterruptedException {
            Pod other = any(running);
            switch (random.nextInt(12)) {
                case 0, 1 -> start();
                case 2 -> {
                    pod.replica.boundedCounter("seats").increment(2);
                    free += 2;
                }
                case 3 -> free -= sellAll(pod.replica);
                case 4, 5 -> {
                    if (!other.equals(pod)) {
                        assertTrue(pod.replica.parts().succession().leave(other.name), seed);
                        running.remove(pod);
                    }
                }
                case 6 ->
                    pod.replica
                            .parts()
                            .succession()
                            .passOn(any(all.subList(Math.max(0, all.size() - 4), all.size())).name);
                case 7 -> any(all).replica.deltasSince(pod.replica.version()).forEach(pod.replica::receive);
                case 8 -> reconnect(pod, other);
                case 9 -> sellThrough(pod.replica, other.replica);
                default ->
                    List.copyOf(pushes).stream()
                            .filter(push -> random.nextInt(5) > 0)
                            .forEach(pod.replica::receive);
            }
        }

        /* If the replica gives its identity away, its next node introduces it under the new one. */
        private void reconnect(Pod pod, Pod heir) {
            ReplicaId before = pod.replica.id();
            pod.replica.parts().succession().disconnect(heir.name);
            if (!pod.replica.id().equals(before)) {
                running.set(running.indexOf(pod), new Pod(pod.replica, pod.replica.id()));
            }
        }

        /* A replica that has requested rights has made an event, and so adopts no other identity. */
        private void sellThrough(Replica giver, Replica seller) throws InterruptedException {
            if (giver != seller) {
                seller.counter("requests").increment();
                var seats = giver.boundedCounter("seats");
                seats.increment(2);
                seats.transfer(seats.ownRights().longValueExact(), seller.id());
                giver.deltasSince(seller.version()).forEach(seller::receive);
                free += 2 - sellAll(seller);
            }
        }

        private void start() {
            Replica replica = replica();
            replica.onPush(pushes::add);
            Pod pod = new Pod(replica, replica.id());
            all.add(pod);
            running.add(pod);
        }

        private Pod any(List<Pod> pods) {
            return pods.get(random.nextInt(pods.size()));
        }
    }
}
