// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.error.StaleReplicaException;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpPnCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counters of every kind, sets and maps, while anybody is retired by anybody: the dead, the living, and those who are away with work
 * that nobody has seen. In the end each value is that of the history, exactly once. Replay a run with {@code -Dcrdt4j.seed=SEED}.
 */
@Tag("simulation")
class RandomRetirementsTest {

    private static final long[] SEEDS = Scale.seeds(20);
    private static final int STEPS = 120;
    private static final int MAX = 6;

    @Test
    void whoeverIsRetiredWhenever_everythingCountsOnce() {
        int comebacks = run(false);
        assertTrue(
                comebacks > SEEDS.length || Scale.isReplay(), "of those who were retired enough must have been alive");
    }

    /** Replicas without a storage that end, and give their identity to one that begins. */
    @Test
    void whoeverTakesOverAnIdentity_everythingCountsOnce() {
        int successions = run(true);
        assertTrue(
                successions > 2 * SEEDS.length || Scale.isReplay(),
                () -> "only " + successions + " identities were taken over");
    }

    private static int run(boolean keepsNothing) {
        int events = 0;
        for (long seed : SEEDS) {
            events += new Run(seed, keepsNothing).go();
        }
        return events;
    }

    /** What was done, by whomever; it knows nothing of replicas. */
    private static final class History {
        final Map<String, Long> counts = new TreeMap<>();
        final Set<Integer> elements = new HashSet<>();
        final Map<Integer, Integer> prices = new HashMap<>();
        int next;

        void count(String counter, long amount) {
            counts.merge(counter, amount, Long::sum);
        }
    }

    private static final class Site {
        final Storage storage;
        Replica replica;

        Site(long id, boolean keepsNothing) {
            storage = keepsNothing ? Storage.none() : new InMemoryStorage();
            replica = Replica.builder("r" + id)
                    .id(ReplicaId.of(id))
                    .storage(storage)
                    .open();
        }

        void restart() {
            replica.close();
            replica = Replica.builder(replica.name()).storage(storage).open();
        }
    }

    private static final class Run {
        private final long seed;
        private final Random random;
        private final History history = new History();
        private final List<Site> sites = new ArrayList<>();
        private final boolean keepsNothing;
        private int born;
        private int successions;

        Run(long seed, boolean keepsNothing) {
            this.seed = seed;
            this.keepsNothing = keepsNothing;
            random = new Random(seed);
            for (int site = 0; site < 4; site++) {
                add();
            }
        }

        private void add() {
            sites.add(new Site(++born, keepsNothing));
        }

        int go() {
            for (int step = 0; step < STEPS; step++) {
                Site site = sites.get(random.nextInt(sites.size()));
                Site other = sites.get(random.nextInt(sites.size()));
                int choice = random.nextInt(100);
                if (keepsNothing && choice < 4) {
                    retireAny(site);
                } else if (choice < 50) {
                    push(site, other);
                } else if (choice < 80) {
                    talk(site, other);
                } else if (keepsNothing && choice < 94) {
                    end(site, other);
                } else if (choice < 90) {
                    retireAny(site);
                } else if (choice < 95) {
                    restart(site);
                } else if (choice < 97 && sites.size() < MAX) {
                    add();
                } else if (site != other && sites.size() > 2) {
                    Talk.exchange(site.replica, other.replica); // it leaves in order
                    site.replica.close();
                    sites.remove(site);
                }
            }
            int comebacks = settle();
            return keepsNothing ? successions : comebacks;
        }

        private void restart(Site site) {
            if (keepsNothing) {
                retireAny(site);
            } else {
                site.restart();
            }
        }

        /* The heir may end at the same time, and the one that begins may change something before it has an identity. */
        private void end(Site site, Site other) {
            Site heir = sites.get(random.nextInt(sites.size()));
            site.replica.parts().succession().handOver(heir.replica.id());
            if (site == other) {
                return; // it stays, under another identity
            }
            Talk.exchange(site.replica, other.replica);
            site.replica.close();
            sites.remove(site);
            add();
            Site next = sites.get(sites.size() - 1);
            if (random.nextInt(4) == 0) {
                push(next, other);
            }
            ReplicaId before = next.replica.id();
            for (Site owner : sites) {
                owner.replica.parts().succession().passOn(before);
                talk(owner, next);
            }
            successions += next.replica.id().equals(before) ? 0 : 1;
        }

        private void talk(Site site, Site other) {
            if (site != other) {
                Talk.deliver(site.replica, other.replica, site.replica.digest());
                Invariants.check(other.replica);
            }
        }

        private void retireAny(Site site) {
            List<ReplicaId> known = new ArrayList<>(site.replica.version().origins());
            known.remove(site.replica.id());
            if (keepsNothing && random.nextInt(3) > 0) {
                site.replica.parts().succession().retireAbsent(ReplicaId.of(1 + random.nextInt(born)));
            } else if (!known.isEmpty()) {
                site.replica.retire(known.get(random.nextInt(known.size())));
            }
        }

        private void push(Site site, Site other) {
            for (byte[] push : Talk.pushes(site.replica, this::change)) {
                if (site != other && random.nextBoolean()) {
                    try {
                        other.replica.receive(push);
                    } catch (StaleReplicaException refusal) { // what is in it comes with the next answer
                        assertTrue(refusal.getMessage().contains("was retired"), refusal::getMessage);
                    }
                }
            }
        }

        private void change(Replica replica) {
            long amount = 1L + random.nextInt(9);
            List<Consumer<Replica>> changes = List.of(
                    any -> any.counter("resettable").increment(amount),
                    any -> any.counter("resettable").decrement(amount),
                    any -> any.pnCounter("pn").decrement(amount),
                    any -> any.growOnlyCounter("grow-only").increment(amount),
                    any -> any.<String>counterMap("map").increment("key", amount),
                    any -> any.operations("operations", OpPnCounter.type())
                            .update(counter -> counter.increment(amount)),
                    any -> any.boundedCounter("bounded").increment(amount));
            List<String> names = List.of("resettable", "resettable", "pn", "grow-only", "map", "operations", "bounded");
            int choice = random.nextInt(11);
            if (choice < changes.size()) {
                changes.get(choice).accept(replica);
                history.count(names.get(choice), choice == 1 || choice == 2 ? -amount : amount);
            } else if (choice == 7) {
                take(replica, amount);
            } else {
                changeCollections(replica, choice == 8);
            }
        }

        private void take(Replica replica, long amount) {
            try {
                replica.boundedCounter("bounded").decrement(amount);
                history.count("bounded", -amount);
            } catch (InsufficientRightsException refusal) {
                history.count("bounded", 0);
            }
        }

        /* each element and key is put in once, so that whoever removes it has removed it for good */
        private void changeCollections(Replica replica, boolean removes) {
            ReplicatedSet<Integer> set = replica.set("set");
            ReplicatedMap<Integer, Integer> map = replica.map("prices");
            if (removes) {
                set.snapshot().stream().findFirst().ifPresent(gone -> {
                    set.remove(gone);
                    history.elements.remove(gone);
                });
                map.snapshot().keySet().stream().findFirst().ifPresent(gone -> {
                    map.remove(gone);
                    history.prices.remove(gone);
                });
            } else {
                int fresh = history.next++;
                set.add(fresh);
                history.elements.add(fresh);
                map.put(fresh, -fresh);
                history.prices.put(fresh, -fresh);
            }
        }

        private int settle() {
            Replica[] replicas = sites.stream().map(site -> site.replica).toArray(Replica[]::new);
            Talk.among(replicas);
            Talk.among(replicas);
            Set<ReplicaId> living = new HashSet<>();
            sites.forEach(site -> living.add(site.replica.id()));
            for (ReplicaId origin : replicas[0].version().origins()) {
                if (!living.contains(origin)) {
                    replicas[0].retire(origin);
                }
            }
            Talk.among(replicas);
            int comebacks = 0;
            for (Replica replica : replicas) {
                check(replica);
                assertEquals(replicas[0].version(), replica.version(), "seed " + seed);
                assertTrue(
                        living.containsAll(replica.version().origins()),
                        () -> "seed " + seed + ": " + replica.version() + " has others than " + living);
                comebacks += replica.id().incarnation();
            }
            return comebacks;
        }

        private void check(Replica replica) {
            Invariants.check(replica);
            Map<String, Long> counts = new TreeMap<>();
            counts.put("resettable", replica.counter("resettable").value());
            counts.put("pn", replica.pnCounter("pn").value());
            counts.put("grow-only", replica.growOnlyCounter("grow-only").value());
            counts.put("map", replica.<String>counterMap("map").get("key"));
            counts.put("operations", (Long)
                    replica.operations("operations", OpPnCounter.type()).value());
            counts.put("bounded", replica.boundedCounter("bounded").value());
            counts.keySet().forEach(name -> history.count(name, 0));
            assertEquals(history.counts, counts, "seed " + seed);
            assertEquals(history.elements, replica.set("set").snapshot(), "seed " + seed);
            assertEquals(history.prices, replica.map("prices").snapshot(), "seed " + seed);
            assertEquals(0, replica.stats().divergences(), "seed " + seed);
        }
    }
}
