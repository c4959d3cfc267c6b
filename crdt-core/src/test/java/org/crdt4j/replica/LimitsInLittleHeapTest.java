// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.counter.Tally;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.op.CausalDelivery;
import org.crdt4j.sequence.AllAuthors;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Input past each limit of data in the manual is refused with little allocation and processor time, in a JVM with 256 MB of heap. */
@Tag("slow")
class LimitsInLittleHeapTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final Duration PROCESSOR_TIME = Duration.ofSeconds(10);
    private static final int FEW_MEGABYTES = 8;

    @Test
    void eachLimit_refusesCheaply() throws Exception {
        Process child = Jvm.of(LimitsInLittleHeapTest.class)
                .options("-Xmx256m", "-XX:+UseG1GC")
                .process()
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            System.out.print(output);
            assertEquals(0, child.waitFor(), output);
        } finally {
            child.destroyForcibly();
        }
    }

    public static void main(String[] arguments) {
        values();
        names();
        transactions();
        messages();
        otherLimits();
        waitingOperations();
    }

    private static void values() {
        value("bytes", "maxValueBytes", () -> new byte[100_000_000]);
        value("text", "maxValueBytes", () -> "x".repeat(100_000_000));
        value("numbers", "maxValueBytes", () -> new long[12_000_000]);
        value("big number", "maxValueBytes", () -> BigInteger.ONE.shiftLeft(400_000_000));
        value("list of texts", "maxValueBytes", () -> Collections.nCopies(1_000, "x".repeat(900_000)));
        value("long list", "maxValueBytes", () -> Collections.nCopies(900_000_000, 1));
        value("deep value", "maxDepth", () -> {
            Object value = 1;
            for (int depth = 0; depth < 100_000; depth++) {
                value = List.of(value);
            }
            return value;
        });
    }

    private static void value(String row, String limit, Supplier<Object> source) {
        Object value = source.get();
        write(row + " in a map", limit, FEW_MEGABYTES, it -> it.map("x").put("key", value));
        write(row + " in a list", limit, FEW_MEGABYTES, it -> it.list("x").add(value));
        write(
                row + " in a transaction",
                limit,
                FEW_MEGABYTES,
                it -> it.update(tx -> tx.register("x").assign(value)));
    }

    private static void names() {
        String name = "n".repeat(100_000_000);
        write(
                "name of a counter",
                "a name of",
                FEW_MEGABYTES,
                it -> it.counter(name).increment());
        write(
                "name of a pnCounter",
                "a name of",
                FEW_MEGABYTES,
                it -> it.pnCounter(name).increment());
        write("name of a set", "a name of", FEW_MEGABYTES, it -> it.set(name).add("x"));
        write("name of a text", "a name of", FEW_MEGABYTES, it -> it.text(name).insert(0, "x"));
        write(
                "name in a transaction",
                "max",
                FEW_MEGABYTES,
                it -> it.update(tx -> tx.counter(name).increment()));
    }

    private static void transactions() {
        String text = "x".repeat(900_000);
        byte[] bytes = new byte[900_000];
        write(
                "texts in many objects",
                "maxMessageBytes",
                1_000,
                it -> it.update(
                        tx -> times(1_000, index -> tx.register("x" + index).assign(text))));
        write(
                "arrays in many objects",
                "maxMessageBytes",
                1_000,
                it -> it.update(
                        tx -> times(1_000, index -> tx.register("x" + index).assign(bytes))));
        write(
                "arrays in one object",
                "maxMessageBytes",
                1_000,
                it -> it.update(tx -> times(1_000, index -> tx.map("x").put(index, bytes))));

        Replica replica = Replica.builder("limits").open();
        replica.update(tx -> times(400, index -> tx.register("x").assign(bytes)));
        assertEquals(Set.of("x"), replica.names(), "replaced values do not count");
    }

    private static void messages() {
        Replica replica = Replica.builder("limits").open();
        byte[] message = new byte[70_000_000];
        refusal(
                "message",
                LimitExceededException.class,
                "maxMessageBytes",
                FEW_MEGABYTES,
                () -> replica.receive(message));

        Codec small = Codec.builder()
                .limits(Limits.defaults().withMaxItems(30_000).withMaxReplicas(1_000))
                .build();
        Replica few = Replica.builder("limits").codec(small).open();
        refusal(
                "items",
                LimitExceededException.class,
                "maxItems",
                100,
                () -> few.update(tx -> times(10_001, index -> tx.map("x").put(index, 1))));
        Tally tally = IntStream.rangeClosed(1, 1_001)
                .mapToObj(id -> Tally.of(ReplicaId.of(id), 1))
                .reduce(Tally.empty(), Tally::join);
        byte[] writers = Codec.standard().encode(Tally.format(), tally);
        refusal(
                "sent replica IDs",
                LimitExceededException.class,
                "maxReplicas",
                FEW_MEGABYTES,
                () -> small.encode(Tally.format(), tally));
        refusal(
                "received replica IDs",
                LimitExceededException.class,
                "maxReplicas",
                FEW_MEGABYTES,
                () -> small.decode(Tally.format(), writers));
    }

    private static void otherLimits() {
        Replica replica = Replica.builder("limits").open();
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        refusal(
                "time",
                IllegalArgumentException.class,
                "maxSkew",
                FEW_MEGABYTES,
                () -> replica.map("map").put("key", 1, tomorrow));
        String[] path = Collections.nCopies(100_000, "field").toArray(String[]::new);
        refusal(
                "nested documents",
                IllegalArgumentException.class,
                "16",
                FEW_MEGABYTES,
                () -> replica.document("document").update(it -> it.at(path).assign(1)));
        List<Object> keys = new ArrayList<>();
        times(100_000, index -> keys.add(List.of(index, -31 * index)));
        write("equal hash codes", "same hash code", 100, it -> keys.forEach(it.set("x")::add));
        refusal("authors", LimitExceededException.class, "authors", FEW_MEGABYTES, AllAuthors.oneMore());
    }

    private static void waitingOperations() {
        waiting("maxWaiting", "no room", 2, 100_001, 1);
        waiting("maxWaitingBytes", "no room", 2, 65, 1 << 20);
        waiting("maxAhead", "needs", 1_000_003, 1, 1);
    }

    private static void waiting(String row, String words, long first, int count, int bytes) {
        CausalDelivery<String> delivery = new CausalDelivery<>(ReplicaId.of(1), new HybridClock(Instant::now));
        HybridTimestamp time = HybridTimestamp.of(Instant.now());
        refusal(
                row,
                LimitExceededException.class,
                words,
                200,
                () -> times(count, index -> {
                    Dot dot = new Dot(ReplicaId.of(2), first + index);
                    delivery.receive(new Tagged<>("x", dot, VersionVector.empty(), time), bytes);
                }));
    }

    private static void times(int count, IntConsumer action) {
        IntStream.range(0, count).forEach(action);
    }

    /* The replica has to go on after the refusal, and to open with what it has written. */
    private static void write(String row, String words, int megabytes, Consumer<Replica> write) {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica replica = Replica.builder("limits").storage(storage).open()) {
            replica.counter("other").increment();
            refusal(row, LimitExceededException.class, words, megabytes, () -> write.accept(replica));
            replica.counter("other").increment();
        }
        try (Replica again = Replica.builder("limits").storage(storage).open()) {
            assertEquals(2, again.counter("other").value(), row);
        }
    }

    private static void refusal(
            String row, Class<? extends RuntimeException> type, String words, int megabytes, Runnable input) {
        long bytesBefore = THREADS.getCurrentThreadAllocatedBytes();
        long nanosBefore = THREADS.getCurrentThreadCpuTime();
        String message = assertThrows(type, input::run, row).getMessage();
        long allocated = (THREADS.getCurrentThreadAllocatedBytes() - bytesBefore) >> 20;
        Duration time = Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - nanosBefore);
        System.out.println(row + ": " + allocated + " MB, " + time.toMillis() + " ms");
        assertTrue(message.contains(words) && message.length() < 2_000, () -> row + ": " + message);
        assertTrue(allocated <= megabytes && time.compareTo(PROCESSOR_TIME) <= 0, row + " took too much");
    }
}
