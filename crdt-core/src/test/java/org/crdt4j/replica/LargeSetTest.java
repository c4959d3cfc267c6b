// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A change of a large set costs what the change costs, also after many removals. */
@Tag("scale-4")
class LargeSetTest {

    private static final int ELEMENTS = Scale.size(100_000);

    private long bytes;

    private static Replica replica(long id) {
        return Replica.builder("replica" + id).id(ReplicaId.of(id)).open();
    }

    /* what goes over the wire until nobody has anything to say */
    private void talk(Replica from, Replica to) {
        record Letter(Replica to, Replica from, Iterator<byte[]> messages) {}
        Deque<Letter> open = new ArrayDeque<>();
        open.add(new Letter(to, from, List.of(from.digest()).iterator()));
        while (!open.isEmpty()) {
            Letter next = open.remove();
            while (next.messages.hasNext()) {
                byte[] message = next.messages.next();
                bytes += message.length;
                open.add(new Letter(next.from, next.to, next.to.receive(message).replies()));
            }
        }
    }

    /* three replicas add in turns; a tenth is removed here and there */
    private static List<Replica> grown() {
        List<Replica> replicas = List.of(replica(1), replica(2), replica(3));
        List<byte[]> pushes = new ArrayList<>();
        replicas.forEach(replica -> replica.onPush(pushes::add));
        SplittableRandom random = new SplittableRandom(1);
        int portion = ELEMENTS / 100;
        for (int step = 0; step < 100; step++) {
            Replica author = replicas.get(step % 3);
            author.<Integer>set("large")
                    .addAll(IntStream.range(step * portion, (step + 1) * portion)
                            .boxed()
                            .toList());
            for (int removed = 0; removed < portion / 10; removed++) {
                author.<Integer>set("large").remove(random.nextInt((step + 1) * portion));
            }
            List<byte[]> fresh = List.copyOf(pushes);
            pushes.clear();
            for (Replica replica : replicas) {
                if (replica != author) {
                    fresh.forEach(replica::receive);
                }
            }
        }
        assertEquals(replicas.get(0).version(), replicas.get(1).version());
        assertEquals(replicas.get(0).version(), replicas.get(2).version());
        return replicas;
    }

    @Test
    void tenChangesOfALargeSet_takeLessThanTenKibibytes() {
        List<Replica> replicas = grown();
        Replica changing = replicas.get(0);
        Replica away = replicas.get(1);
        for (int change = 0; change < 5; change++) {
            changing.set("large").add("new " + change);
            changing.set("large").remove(ELEMENTS - 1 - 7 * change);
            away.set("large").add("from away " + change);
            away.set("large").remove(ELEMENTS / 2 + 7 * change);
        }
        bytes = 0;
        long start = System.nanoTime();
        talk(changing, away);
        long millis = (System.nanoTime() - start) / 1_000_000;
        System.out.println(ELEMENTS + " elements, 20 changes: " + bytes + " bytes, " + millis + " ms");
        assertEquals(changing.version(), away.version());
        assertEquals(changing.set("large").snapshot(), away.set("large").snapshot());
        assertTrue(bytes < 10 * 1024, bytes + " bytes");
        Invariants.check(away);
    }

    @Test
    void manyRemovals_reachAPeer() {
        List<Replica> replicas = grown();
        replicas.get(0)
                .<Integer>set("large")
                .removeAll(IntStream.range(0, ELEMENTS / 4).boxed().toList());
        talk(replicas.get(0), replicas.get(1));
        assertEquals(replicas.get(0).version(), replicas.get(1).version());
        assertEquals(
                replicas.get(0).set("large").snapshot(),
                replicas.get(1).set("large").snapshot());
    }
}
