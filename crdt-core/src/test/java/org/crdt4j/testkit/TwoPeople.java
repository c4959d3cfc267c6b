// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.time.Instant;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.hooks.Stability;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;

/** The replicas of Ann and Bob in one seeded case of a law of intent. */
final class TwoPeople {

    final SplittableRandom random;
    final Replica ann;
    final Replica bob;
    private long millis = 1_000;

    private TwoPeople(long seed) {
        random = new SplittableRandom(seed);
        int first = random.nextInt(2);
        int tick = random.nextInt(2); // a clock that stands still makes timestamps tie
        ann = open("ann", 1 + first, tick);
        bob = open("bob", 2 - first, tick);
    }

    private Replica open(String name, int id, int tick) {
        return Replica.builder(name)
                .parts()
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochMilli(millis += tick))
                .open();
    }

    /** Checks a law with several seeds, which differ from subject to subject. */
    static void check(Object subject, int cases, Consumer<TwoPeople> law) {
        for (int count = 0; count < Scale.of(cases); count++) {
            long seed = (long) subject.toString().hashCode() + count;
            TwoPeople people = new TwoPeople(seed);
            try {
                law.accept(people);
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(subject + ", seed " + seed + ": " + failure.getMessage(), failure);
            } finally {
                people.ann.close();
                people.bob.close();
            }
        }
    }

    void passOneMillisecond() {
        millis++;
    }

    void sync() {
        ann.deltasSince(bob.version()).forEach(bob::receive);
        bob.deltasSince(ann.version()).forEach(ann::receive);
    }

    void compact() {
        sync();
        var stable = ann.version().meet(bob.version());
        Stability stability = Stability.of(stable, stable, id -> false);
        ann.parts().compact(stability);
        bob.parts().compact(stability);
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }
}
