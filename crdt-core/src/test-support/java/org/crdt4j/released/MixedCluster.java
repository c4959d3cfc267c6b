// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Two replicas of today's version and one of a release, which change the same large objects and must agree.
 *
 * <p>The metadata of a replica depends on the way in which events have reached it. So bytes and the reports to listeners are compared between
 * two more replicas, one of each version, which receive exactly the same messages.
 */
public final class MixedCluster {
    private static final int CHANGES_PER_ROUND = 25;

    private final ReleasedVersion release;
    private final List<String> workloads;
    private final Random random;
    private final String run;
    private final List<AnyWorker> writers;
    private final List<AnyWorker> twins;
    private int opened;
    private boolean compactsTwins = true;

    /** Opens the replicas, all empty. */
    public MixedCluster(ReleasedVersion release, Class<? extends Workload> workload, long seed) {
        this.release = release;
        workloads = List.of(workload.getName());
        random = new Random(seed);
        run = "seed " + seed + " beside " + release;
        writers = List.of(old(), today(), today());
        twins = List.of(old(), today());
    }

    private AnyWorker old() {
        return opened(release.start(AnyWorker.class, WorkerProgram.class));
    }

    private AnyWorker today() {
        return opened(new WorkerProgram());
    }

    private AnyWorker opened(AnyWorker worker) {
        worker.open(++opened, workloads);
        return worker;
    }

    /** Compacts only the writers, for types whose compaction keeps other metadata than it did in the release. */
    public MixedCluster withUncompactedTwins() {
        compactsTwins = false;
        return this;
    }

    /** Lets the replicas make concurrent changes and exchange them in every way, and checks them after each round. */
    public void changeAtRandom(int rounds) {
        AnyWorker first = writers.get(random.nextInt(2));
        first.fill();
        push(first, writers);
        for (int round = 1; round <= rounds; round++) {
            for (AnyWorker writer : writers) {
                writer.change(random.nextLong(), CHANGES_PER_ROUND);
            }
            for (AnyWorker writer : writers) {
                exchange(writer, writers.get(random.nextInt(writers.size())), round);
            }
            for (AnyWorker writer : writers) {
                exchange(writer, writers.get(0), round);
            }
            for (AnyWorker writer : writers) {
                exchange(writers.get(0), writer, round);
            }
            assertAgreement("round " + round);
            if (round % 3 == 0) {
                Stream.concat(writers.stream(), compactsTwins ? twins.stream() : Stream.empty())
                        .forEach(worker -> assertTrue(worker.compact(), run));
            }
        }
        assertNewcomersAgree();
    }

    /** Lets the replicas change one object in turns, mostly after they have received all earlier changes, and checks them at the end. */
    public void changeInTurns(String object, int turns) {
        for (int turn = 0; turn < turns; turn++) {
            AnyWorker writer = writers.get(turn % writers.size());
            writer.change(random.nextLong(), object);
            if (random.nextInt(8) > 0) {
                push(writer, writers);
            }
        }
        writers.forEach(writer -> push(writer, writers));
        assertAgreement(turns + " turns");
        assertNewcomersAgree();
    }

    private void push(AnyWorker from, List<AnyWorker> to) {
        for (byte[] push : from.pushes()) {
            Stream.concat(to.stream(), twins.stream())
                    .filter(receiver -> receiver != from)
                    .forEach(receiver -> receiver.receive(push));
        }
    }

    /** Brings all events of one replica to another: by pushes and digests, by digests alone, or by deltas. */
    private void exchange(AnyWorker from, AnyWorker to, int round) {
        push(from, round % 3 == 0 ? List.of(to) : List.of());
        if (from == to) {
            return;
        }
        if (round % 3 == 2) {
            from.deltasSince(to.version()).forEach(to::receive);
        } else {
            Conversation.between(from.digest(), from::receive, to.digest(), to::receive);
        }
    }

    private void assertAgreement(String when) {
        String where = run + ", " + when;
        assertLikeTheOldWriter(writers.subList(1, writers.size()), where);
        assertLikeTheOldWriter(twins, where);
        assertTwins(twins, where);
        assertEquals(0, writers.get(0).receive(writers.get(1).audit()).size(), "replies to today's audit, " + where);
        assertEquals(0, writers.get(1).receive(writers.get(0).audit()).size(), "replies to the old audit, " + where);
    }

    /** Each version reads the whole state as each version sends it. */
    private void assertNewcomersAgree() {
        for (int sender = 0; sender < 2; sender++) {
            List<AnyWorker> newcomers = List.of(old(), today());
            for (byte[] message :
                    writers.get(sender).deltasSince(newcomers.get(0).version())) {
                newcomers.forEach(newcomer -> newcomer.receive(message));
            }
            String where = run + ", newcomers at replica " + (sender + 1);
            assertLikeTheOldWriter(newcomers, where);
            assertTwins(newcomers, where);
        }
    }

    private void assertLikeTheOldWriter(List<AnyWorker> others, String where) {
        AnyWorker old = writers.get(0);
        Map<String, String> values = old.values();
        for (AnyWorker other : others) {
            assertEquals(old.version(), other.version(), "versions, " + where);
            assertEach(values, other.values(), "value", where);
            assertArrayEquals(
                    Conversation.steady(old::digest), Conversation.steady(other::digest), "digests, " + where);
        }
    }

    private static void assertTwins(List<AnyWorker> pair, String where) {
        assertEach(pair.get(0).states(), pair.get(1).states(), "bytes", where);
        assertEach(pair.get(0).heard(), pair.get(1).heard(), "reported changes", where);
    }

    private static void assertEach(Map<String, String> old, Map<String, String> other, String what, String where) {
        assertEquals(old.keySet(), other.keySet(), where);
        old.forEach((name, expected) -> {
            String actual = other.get(name);
            int difference = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
            if (difference >= 0) {
                assertEquals(
                        around(expected, difference), around(actual, difference), what + " of " + name + ", " + where);
            }
        });
    }

    /** The texts are too long for a failure message. */
    private static String around(String text, int index) {
        return text.substring(Math.max(0, index - 100), Math.min(text.length(), index + 200));
    }
}
