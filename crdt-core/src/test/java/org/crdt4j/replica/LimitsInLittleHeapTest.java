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
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.op.CausalDelivery;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.sequence.AllAuthors;
import org.crdt4j.sequence.Text;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Input past each limit of data in the manual is refused with little allocation and processor time, in a JVM with 256 MB of heap. */
@Tag("long")
class LimitsInLittleHeapTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final Duration PROCESSOR_TIME = Duration.ofSeconds(10);
    private static final int FEW_MEGABYTES = 8;
    private static final String ONE_CALL = "a sixteenth of the heap";

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Upload(String name, byte[] content) {}

    record Album(
            @MergeByKey Map<Integer, byte[]> photos,
            @MergeByKey Map<Integer, String> captions) {}

    record Page(String title, @MergeAs(Kind.TEXT) String body) {}

    @Test
    void eachLimit_refusesCheaply() throws Exception {
        Process child = Jvm.of(LimitsInLittleHeapTest.class)
                .options("-Xmx256m", "-XX:+UseG1GC")
                .process(String.valueOf(Scale.isFull()))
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
        largeCalls();
        messages();
        otherLimits();
        waitingOperations();
        // A full build also reaches the same limits in other ways.
        if (Boolean.parseBoolean(arguments[0])) {
            transactions();
            largeTexts();
            largeRecords();
            operationAndListeners();
        }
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
                ONE_CALL,
                1_000,
                it -> it.update(
                        tx -> times(1_000, index -> tx.register("x" + index).assign(text))));
        write(
                "arrays in many objects",
                ONE_CALL,
                1_000,
                it -> it.update(
                        tx -> times(1_000, index -> tx.register("x" + index).assign(bytes))));
        write(
                "arrays in one object",
                ONE_CALL,
                1_000,
                it -> it.update(tx -> times(1_000, index -> tx.map("x").put(index, bytes))));

        Replica replica = Replica.builder("limits").open();
        replica.update(tx -> times(400, index -> tx.register("x").assign(bytes)));
        assertEquals(Set.of("x"), replica.names(), "replaced values do not count");
    }

    private static <V> Map<Integer, V> entries(int count, V value) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(index -> index, _ -> value));
    }

    private static void largeCalls() {
        byte[] bytes = new byte[1_000_000];
        String text = "x".repeat(1_000_000);
        write("putAll", ONE_CALL, 150, it -> it.map("x").putAll(entries(45, bytes)));
        write("addAll of a list", ONE_CALL, 150, it -> it.list("x").addAll(Collections.nCopies(45, text)));
        List<List<Object>> elements = IntStream.range(0, 45)
                .mapToObj(index -> List.<Object>of(index, text))
                .toList();
        write("addAll of a set", ONE_CALL, 150, it -> it.set("x").addAll(elements));
        try (Replica replica =
                Replica.builder("limits").storage(new InMemoryStorage()).open()) {
            replica.map("x").putAll(entries(15, bytes));
            assertEquals(15, replica.map("x").size(), "a call below the limit");
        }
    }

    private static void largeTexts() {
        String text = "x".repeat(30_000_000);
        write("long text", ONE_CALL, FEW_MEGABYTES, it -> it.text("x").append(text));
        write("long edit", ONE_CALL, FEW_MEGABYTES, it -> it.text("x").edit("", text));
        write("long rich text", ONE_CALL, FEW_MEGABYTES, it -> it.richText("x").append(text));
        write(
                "long nested text",
                ONE_CALL,
                FEW_MEGABYTES,
                it -> it.mapOf("x", Text.type()).update("key", nested -> nested.append(text)));
        write(
                "long text in a record",
                ONE_CALL,
                FEW_MEGABYTES,
                it -> it.document("x").write(new Page("a", text)));
        String wide = "\u4e2d".repeat(10_000_000);
        write("wide characters", ONE_CALL, FEW_MEGABYTES, it -> it.text("x").append(wide));
        try (Replica replica =
                Replica.builder("limits").storage(new InMemoryStorage()).open()) {
            replica.text("x").append(text.substring(0, 15_000_000));
            assertEquals(15_000_000, replica.text("x").length(), "a text below the limit");
        }
    }

    private static void largeRecords() {
        Album photos = new Album(entries(150, new byte[1_000_000]), Map.of());
        write("many arrays in a record", ONE_CALL, 150, it -> it.document("x").write(photos));
        Album captions = new Album(Map.of(), entries(45, "x".repeat(1_000_000)));
        write("many strings in a record", ONE_CALL, 150, it -> it.document("x").write(captions));
        try (Replica replica = Replica.builder("limits").open()) {
            for (int count = 4; count <= 20; count += 4) {
                Map<Integer, byte[]> distinct = entries(count, new byte[1_000_000]);
                distinct.replaceAll((_, photo) -> photo.clone());
                replica.document("x").write(new Album(distinct, Map.of()));
            }
            assertEquals(Set.of("x"), replica.names(), "the parts of a record that do not change do not count");
        }
        byte[] large = new byte[100_000_000];
        write(
                "array in a record",
                ONE_CALL,
                FEW_MEGABYTES,
                it -> it.document("x").write(new Upload("a", large)));
        write(
                "array by path",
                ONE_CALL,
                FEW_MEGABYTES,
                it -> it.document("x").update(root -> root.at("content").assign(large)));
    }

    private static void operationAndListeners() {
        String large = "x".repeat(70_000_000);
        write(
                "operation",
                "max",
                FEW_MEGABYTES,
                it -> it.operations("x", OpAddWinsSet.<String>type()).update(set -> set.add(large)));
        try (Replica replica =
                Replica.builder("limits").listenerExecutor(_ -> {}).open()) {
            replica.register("x").onChange(_ -> {});
            times(40_000, index -> replica.register("x").assign(index + "x".repeat(10_000)));
            assertEquals(Set.of("x"), replica.names(), "400 MB of changes for a listener that is never called");
        }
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
