// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.hooks.Stability;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedList;
import org.crdt4j.replica.ReplicatedMovableList;
import org.crdt4j.replica.ReplicatedRichText;
import org.crdt4j.replica.ReplicatedText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With a fixed amount of live data, ten times the operations take at most 1.2 times the room. */
@Tag("long")
class ChurnTest {

    private static final int LIVE = 100;
    private static final int OPERATIONS = 1_000;
    private static final long SEED = 39;

    enum Workload {
        TEXT {
            @Override
            void step(Replica replica, SplittableRandom random, int number) {
                ReplicatedText text = replica.text("object");
                text.insert(random.nextInt(text.length() + 1), "word ");
                if (text.length() > 5 * LIVE) {
                    int from = random.nextInt(text.length() - 4);
                    text.delete(from, from + 5);
                }
            }
        },
        RICH_TEXT {
            @Override
            void step(Replica replica, SplittableRandom random, int number) {
                ReplicatedRichText text = replica.richText("object");
                int at = random.nextInt(text.length() + 1);
                text.insert(at, "word ");
                if (number % 2 == 0) {
                    text.markExactly(at, at + 4, "link", "page-" + random.nextInt(1_000));
                } else {
                    text.markExactly(at, at + 4, "comment-" + number, true);
                    text.unmark(at, at + 4, "comment-" + number);
                }
                if (text.length() > 5 * LIVE) {
                    int from = random.nextInt(text.length() - 4);
                    text.delete(from, from + 5);
                }
            }
        },
        QUEUE {
            @Override
            void step(Replica replica, SplittableRandom random, int number) {
                ReplicatedList<Integer> list = replica.list("object");
                list.add(random.nextInt(1_000));
                if (list.size() > LIVE) {
                    list.remove(0);
                }
            }
        },
        MOVABLE_LIST {
            @Override
            void step(Replica replica, SplittableRandom random, int number) {
                ReplicatedMovableList<Integer> list = replica.movableList("object");
                if (list.size() < LIVE) {
                    list.add(random.nextInt(list.size() + 1), random.nextInt(1_000));
                } else if (number % 4 == 0) {
                    list.remove(random.nextInt(LIVE));
                } else {
                    list.move(random.nextInt(LIVE), random.nextInt(LIVE));
                }
            }
        };

        abstract void step(Replica replica, SplittableRandom random, int number);
    }

    @ParameterizedTest
    @EnumSource
    void sizeStaysFlat(Workload workload) {
        SplittableRandom random = new SplittableRandom(SEED);
        List<Replica> all = List.of(open(1), open(2));
        long[] sizes = new long[10];
        for (int number = 0; number < 10 * OPERATIONS; number++) {
            Replica writer = all.get(number / 10 % 2);
            workload.step(writer, random, number);
            if (number % 10 == 9) {
                Replica other = all.get(1 - number / 10 % 2);
                writer.deltasSince(other.version()).forEach(other::receive);
                other.deltasSince(writer.version()).forEach(writer::receive);
            }
            if (number % 100 == 99) {
                var stable = all.get(0).version().meet(all.get(1).version());
                Stability stability = Stability.of(stable, stable, id -> false);
                all.forEach(replica -> replica.parts().compact(stability));
                if (number % OPERATIONS >= OPERATIONS / 2) {
                    sizes[number / OPERATIONS] += sizeOf(writer) / (OPERATIONS / 200);
                }
            }
        }

        assertTrue(sizes[9] <= 1.2 * sizes[0], "seed " + SEED + ", bytes: " + Arrays.toString(sizes));
    }

    private static Replica open(int id) {
        return Replica.builder("replica-" + id)
                .parts()
                .id(ReplicaId.of(id))
                .time(() -> Instant.EPOCH)
                .open();
    }

    private static long sizeOf(Replica replica) {
        return replica.deltasSince(VersionVector.empty()).stream()
                .mapToLong(message -> message.length)
                .sum();
    }
}
