// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.hooks.Stability;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.sequence.Editable;
import org.crdt4j.sequence.RichText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three replicas edit and compact, each at its own times and without a fourth, which edits too and then returns. All elements differ. */
@Tag("slow")
class BehindCompactionTest {

    static Stream<Edited> all() {
        List<List<Edited>> types = List.of(Edited.texts(), Edited.richTexts(), Edited.lists(), Edited.movableLists());
        if (Scale.isFull()) {
            return types.stream().flatMap(List::stream);
        }
        // The gate has each type in one place, and each place with some type.
        return IntStream.range(0, types.size())
                .mapToObj(index -> types.get(index).get(index % types.get(index).size()));
    }

    @ParameterizedTest
    @MethodSource("all")
    void replicaThatReturns_losesNothing_andItsElementsStayBetweenTheirNeighbours(Edited subject) {
        check(subject, 4, seed -> {
            Cluster cluster = new Cluster(subject, seed, true);
            cluster.separate();
            List<List<String>> views =
                    cluster.all.stream().map(subject::elements).toList();
            Map<String, Object> links = cluster.linksAt(cluster.away);

            cluster.reunite(false);

            List<String> now = cluster.agreed();
            for (List<String> view : views) {
                assertEquals(
                        view.stream().filter(now::contains).toList(),
                        now.stream().filter(view::contains).toList());
            }
            links.keySet().retainAll(now);
            Map<String, Object> found = cluster.linksAt(cluster.all.get(0));
            found.keySet().retainAll(links.keySet());
            assertEquals(links, found);
        });
    }

    @ParameterizedTest
    @MethodSource("all")
    @Tag("long")
    void replicasConverge_whenBothSidesHaveCompacted_andGoOnTyping(Edited subject) {
        check(subject, 3, seed -> {
            Cluster cluster = new Cluster(subject, seed, true);
            cluster.separate();
            cluster.churn(List.of(cluster.away), 400);

            cluster.reunite(true);

            cluster.agreed();
        });
    }

    @ParameterizedTest
    @MethodSource("all")
    void nothingDeletedReturns_whileElementsArePutBack(Edited subject) {
        check(subject, 3, seed -> {
            Cluster cluster = new Cluster(subject, seed, true);
            cluster.separate();

            cluster.reuniteWhileDeleting();

            cluster.agreed();
        });
    }

    @ParameterizedTest
    @MethodSource("all")
    @Tag("long")
    void compaction_changesNoOrder(Edited subject) {
        check(subject, 1, seed -> {
            Cluster compacting = new Cluster(subject, seed, true);
            Cluster keeping = new Cluster(subject, seed, false);
            compacting.separate();
            keeping.separate();

            assertEquals(subject.elements(keeping.all.get(0)), subject.elements(compacting.all.get(0)));
        });
    }

    private static void check(Edited subject, int cases, Consumer<Long> law) {
        for (int count = 0; count < Scale.of(cases); count++) {
            long seed = (long) subject.toString().hashCode() + count;
            try {
                law.accept(seed);
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(subject + ", seed " + seed + ": " + failure.getMessage(), failure);
            }
        }
    }

    private static final class Cluster {
        final List<Replica> all = new ArrayList<>();
        final Replica away;
        private final Edited subject;
        private final SplittableRandom random;
        private final boolean compacts;
        private final Set<String> expected = new TreeSet<>();
        private final List<Object> divergences = new ArrayList<>();
        private final boolean isQueue;
        private char unused = 0x100;
        private long millis = 1_000;

        Cluster(Edited subject, long seed, boolean compacts) {
            this.subject = subject;
            this.compacts = compacts;
            random = new SplittableRandom(seed);
            isQueue = random.nextInt(4) == 0;
            for (int number = 0; number < 4; number++) {
                Replica replica = Replica.builder("replica-" + number)
                        .parts()
                        .id(ReplicaId.of(random.nextLong()))
                        .time(() -> Instant.ofEpochMilli(millis))
                        .open();
                replica.onDivergence(divergences::add);
                all.add(replica);
            }
            away = all.get(3);
        }

        void separate() {
            churn(all, 150);
            for (int edits = 0; edits < 8; edits++) {
                edit(away, "link");
            }
            churn(all.subList(0, 3), 700);
        }

        void churn(List<Replica> group, int edits) {
            for (int count = 0; count < edits; count++) {
                edit(anyOf(group), "bold");
                if (random.nextInt(3) == 0) {
                    pull(anyOf(group), anyOf(group));
                }
                if (random.nextInt(25) == 0) {
                    compact(anyOf(group), group);
                }
            }
            settle(group);
        }

        /* the replica first gets what the others have, as a compaction requires */
        private void compact(Replica replica, List<Replica> group) {
            group.forEach(other -> pull(replica, other));
            VersionVector stable = group.stream()
                    .map(Replica::version)
                    .reduce(VersionVector::meet)
                    .orElseThrow();
            if (compacts) {
                replica.parts().compact(Stability.of(VersionVector.empty(), stable, id -> true));
            }
        }

        void reunite(boolean goesOnTyping) {
            for (int count = 0; count < 20; count++) {
                pull(anyOf(all), anyOf(all));
                if (goesOnTyping) {
                    subject.update(anyOf(all), this::insert);
                    if (random.nextInt(5) == 0) {
                        compact(anyOf(all), all);
                    }
                }
            }
            settle(all);
        }

        /* what was raised is at the start or at the end */
        void reuniteWhileDeleting() {
            for (int count = 0; count < 30; count++) {
                pull(anyOf(all), anyOf(all));
                subject.update(anyOf(all), live -> {
                    List<String> elements = Edited.elementsOf(live);
                    int depth = random.nextInt(4);
                    if (depth < elements.size()) {
                        int index = random.nextBoolean() ? depth : elements.size() - 1 - depth;
                        expected.remove(elements.get(index));
                        Edited.remove(live, index, index + 1);
                    }
                });
                if (random.nextInt(5) == 0) {
                    compact(anyOf(all), all.subList(0, 3));
                }
            }
            settle(all);
        }

        private void settle(List<Replica> group) {
            for (int round = 0; group.stream().map(Replica::version).distinct().count() > 1; round++) {
                assertTrue(round < 20, "the replicas go on making events");
                group.forEach(one ->
                        group.forEach(other -> one.deltasSince(other.version()).forEach(other::receive)));
            }
        }

        /* by kept pushes, by rows, or by a comparison */
        private void pull(Replica to, Replica from) {
            int way = random.nextInt(3);
            if (to.equals(from)) {
                return;
            } else if (way == 0) {
                from.deltasSince(to.version()).forEach(to::receive);
            } else if (way == 1) {
                from.messagesSince(to.version()).forEachRemaining(to::receive);
            } else {
                compare(from, to);
            }
        }

        private static void compare(Replica client, Replica server) {
            Deque<byte[]> messages = new ArrayDeque<>(List.of(client.digest()));
            while (!messages.isEmpty()) {
                List<byte[]> replies = new ArrayList<>();
                server.receive(messages.remove()).replies().forEachRemaining(replies::add);
                replies.forEach(reply -> client.receive(reply).replies().forEachRemaining(messages::add));
            }
        }

        private Replica anyOf(List<Replica> group) {
            return group.get(random.nextInt(group.size()));
        }

        private void edit(Replica replica, String mark) {
            millis++;
            subject.update(replica, live -> {
                List<String> elements = Edited.elementsOf(live);
                if (random.nextInt(120) >= elements.size()) {
                    insert(live);
                } else {
                    int from = isQueue ? 0 : random.nextInt(elements.size());
                    int to = Math.min(elements.size(), from + 1 + random.nextInt(3));
                    elements.subList(from, to).forEach(expected::remove);
                    Edited.remove(live, from, to);
                }
                if (live instanceof RichText text
                        && text.length() > 0
                        && random.nextInt(mark.equals("link") ? 2 : 8) == 0) {
                    int from = random.nextInt(text.length());
                    int to = Math.min(text.length(), from + 1 + random.nextInt(12));
                    if (random.nextBoolean()) {
                        text.mark(from, to, mark, millis);
                    } else {
                        text.markExactly(from, to, mark, millis);
                    }
                }
            });
        }

        private void insert(Editable live) {
            int size = Edited.elementsOf(live).size();
            List<String> fresh = Stream.generate(() -> String.valueOf(unused++))
                    .limit(1 + random.nextInt(3))
                    .toList();
            expected.addAll(fresh);
            Edited.insert(live, isQueue ? size : random.nextInt(size + 1), fresh);
        }

        Map<String, Object> linksAt(Replica replica) {
            Map<String, Object> links = new HashMap<>();
            subject.read(replica, live -> {
                List<String> elements = Edited.elementsOf(live);
                for (int index = 0; live instanceof RichText text && index < elements.size(); index++) {
                    links.put(elements.get(index), text.marksAt(index).getOrDefault("link", ""));
                }
                return live;
            });
            return links;
        }

        private Object valueAt(Replica replica) {
            return subject.read(replica, live -> ((Crdt<?, ?>) live).value());
        }

        List<String> agreed() {
            for (Replica replica : all) {
                assertEquals(valueAt(away), valueAt(replica));
                compare(replica, away);
            }
            assertEquals(0, divergences.size(), "divergences");
            List<String> elements = subject.elements(away);
            assertEquals(List.copyOf(expected), elements.stream().sorted().toList());
            return elements;
        }
    }
}
