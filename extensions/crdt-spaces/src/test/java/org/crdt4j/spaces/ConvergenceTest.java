// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Threads of several processes on the same spaces, with too little memory for them. */
@Tag("slow")
final class ConvergenceTest {

    private static final int SPACES = 5;

    private final Processes processes = new Processes(new MemoryStore());

    @AfterEach
    void close() {
        processes.close();
    }

    @Test
    void writesThatRaceWithUnloadingSnapshotsAndLostAnswers_areAllStoredOnce() {
        long seed = Long.getLong("seed", 40);
        System.out.println("seed " + seed);
        int writes = Scale.of(60, 1_500);
        List<Running> all = IntStream.range(0, 2)
                .mapToObj(index ->
                        processes.start(builder -> builder.memory(150_000).unloadAfter(Duration.ofMillis(5))))
                .toList();
        List<CompletableFuture<Void>> threads = new ArrayList<>();
        for (int thread = 0; thread < 4; thread++) {
            Running running = all.get(thread % 2);
            SplittableRandom random = new SplittableRandom(seed + thread);
            threads.add(
                    CompletableFuture.runAsync(() -> write(running, random, writes), task -> new Thread(task).start()));
        }
        threads.forEach(Processes::done);

        Running fresh = processes.start();
        long orders = 0;
        for (int index = 0; index < SPACES; index++) {
            Space space = fresh.space("s" + index);
            orders += space.counter("n").value();
            assertEquals(space.counter("n").value(), space.set("orders").size());
            assertEquals(space.counter("n").value(), space.text("marks").length());
            assertEquals(2, VersionVector.parse(space.readToken().toText()).size());
            for (Running each : all) {
                each.space(space.name()).refresh();
                assertEquals(
                        space.text("marks").toString(),
                        each.space(space.name()).text("marks").toString());
                assertEquals(List.of(), each.losses());
            }
        }
        assertEquals(4L * writes, orders);
    }

    private static void write(Running running, SplittableRandom random, int writes) {
        stored(running.space("s0"), () -> {
            for (int count = 0; count < writes; count++) {
                if (random.nextInt(200) == 0) {
                    running.line().holdAfter("append").fail();
                }
                running.space("s" + random.nextInt(SPACES)).update(tx -> {
                    tx.counter("n").increment();
                    tx.set("orders").add(random.nextLong());
                    tx.text("marks").insert(random.nextInt(tx.text("marks").length() + 1), "" + random.nextInt(10));
                });
            }
        });
    }

    @Test
    void changeThatIsTooLargeForAMessage_mayBeStoredTwice_andReadBackByItsWriter() {
        int size = Scale.isFull() ? 10_000 : 2_500;
        Codec small =
                Codec.standard().with(Limits.defaults().withMaxValueBytes(size).withMaxMessageBytes(5 * size));
        Running one = processes.start(new Line(processes.store).deaf(), builder -> builder.codec(small));
        Space ann = one.space("ann");
        Space other = processes.start(builder -> builder.codec(small)).space("ann");
        ann.set("numbers").add(-1);
        stored(other, () -> other.set("numbers").add(-2));

        one.line().holdAfter("append").fail();
        done(ann.confirm(() ->
                ann.set("numbers").addAll(IntStream.range(0, 4 * size).boxed().toList())));
        stored(ann, () -> ann.set("numbers").remove(7));

        Running fresh = processes.start(builder -> builder.codec(small));
        for (Space each : List.of(ann, other, fresh.space("ann"))) {
            each.refresh();
            assertEquals(4 * size + 1, each.set("numbers").size());
        }
        assertEquals(0, one.spaces().stats().behind() + fresh.spaces().stats().behind());
    }
}
