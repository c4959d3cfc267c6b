// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The first push of a writer costs about the same, however many have written the object before. */
@Tag("slow")
class ManyWritersTest {

    private static final long SEED = 162;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private record Job(String name, Consumer<Replica> write, Function<Replica, Number> size) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Job> jobs() {
        return Stream.of(
                new Job(
                        "counter",
                        it -> it.counter("x").increment(),
                        it -> it.counter("x").value()),
                new Job(
                        "pnCounter",
                        it -> it.pnCounter("x").increment(),
                        it -> it.pnCounter("x").value()),
                new Job(
                        "counterMap",
                        it -> it.counterMap("x").increment("key", 1),
                        it -> it.counterMap("x").get("key")),
                new Job(
                        "end of a text",
                        it -> it.text("t").insert(2, "x"),
                        it -> it.text("t").length() - 2),
                new Job(
                        "middle of a text",
                        it -> it.text("t").insert(1, "x"),
                        it -> it.text("t").length() - 2));
    }

    private static Replica replica(long id) {
        return Replica.builder("job").id(ReplicaId.of(id)).open();
    }

    /* Each writer has seen only the first push of the server. */
    private static List<byte[]> pushesOfWriters(Replica server, int writers, Consumer<Replica> write) {
        byte[] start = Talk.push(server, it -> it.text("t").insert(0, "ab"));
        Random ids = new Random(SEED);
        List<byte[]> pushes = new ArrayList<>();
        for (int count = 0; count < writers; count++) {
            Replica writer = replica(ids.nextLong());
            writer.receive(start);
            pushes.addAll(Talk.pushes(writer, write));
        }
        return pushes;
    }

    private static long bytesOfAPush(Job job, int writers) {
        Replica server = replica(1);
        List<byte[]> pushes = pushesOfWriters(server, writers, job.write);
        long before = THREADS.getCurrentThreadAllocatedBytes();
        pushes.forEach(server::receive);
        long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
        assertEquals(writers, job.size.apply(server).intValue());
        return bytes / writers;
    }

    @ParameterizedTest
    @MethodSource("jobs")
    @Tag("long")
    void tenTimesTheWriters_costAtMostTwiceAsMuchEach(Job job) {
        long few = bytesOfAPush(job, 800);
        long many = bytesOfAPush(job, 8_000);
        assertTrue(many <= 2 * few, () -> few + " and " + many + " bytes for a push, seed " + SEED);
    }

    @Test
    void insertsAtOnePlace_haveTheOrderOfAWholeCopy() {
        Random random = new Random(SEED);
        Replica server = replica(1);
        List<byte[]> pushes = pushesOfWriters(
                server,
                2_000,
                writer -> writer.text("t").update(text -> {
                    int start = random.nextInt(3);
                    for (int typed = 0, length = 1 + random.nextInt(5); typed < length; typed++) {
                        text.insert(
                                start + random.nextInt(typed + 1), String.valueOf((char) ('c' + random.nextInt(20))));
                    }
                }));
        Collections.shuffle(pushes, random);
        pushes.forEach(server::receive);
        Replica copy = replica(2);
        Talk.among(server, copy);
        assertEquals(copy.text("t").toString(), server.text("t").toString(), "seed " + SEED);
    }

    @Test
    void counterOfManyWriters_countsResetsAndIsCopied() {
        Replica server = replica(1);
        List<byte[]> pushes = pushesOfWriters(server, 600, writer -> {
            writer.counter("x").increment(3);
            writer.pnCounter("y").decrement(2);
            writer.counter("x").decrement();
            writer.pnCounter("y").increment(4);
        });
        for (int index = 0; index < pushes.size(); index++) {
            server.receive(pushes.get(index));
            if (index % 4 == 0 && index >= 2_000) {
                server.counter("x").increment();
                server.update(tx -> tx.pnCounter("y").increment());
            }
        }
        Replica copy = replica(2);
        Talk.among(server, copy);
        for (Replica each : List.of(server, copy)) {
            assertEquals(1_300, each.counter("x").value());
            assertEquals(1_300, each.pnCounter("y").value());
        }
        copy.counter("x").reset();
        server.counter("x").increment(7);
        Talk.among(server, copy);
        assertEquals(7, copy.counter("x").value());
        assertEquals(7, server.counter("x").value());
    }
}
