// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The budget against the heap that the garbage collector finds. */
@Tag("slow")
final class MemoryBudgetTest {

    private static final long BUDGET = 4 << 20;

    private static final Map<String, Consumer<Space>> SHAPES = Map.of(
            "small", space -> times(5, index -> space.set("cart").add("item " + index)),
            "many objects",
                    space -> times(200, index -> space.counter("c" + index).increment()),
            "multimap", space -> times(500, index -> space.multiMap("m").put(index, 1)),
            "text", space -> times(500, index -> space.text("t").insert(index / 2, "a")),
            "long value", space -> space.register("r").assign("x".repeat(100_000)));

    private final Processes processes = new Processes(new MemoryStore());

    @AfterEach
    void close() {
        processes.close();
    }

    private static void times(int count, Consumer<Integer> action) {
        IntStream.range(0, count).boxed().forEach(action);
    }

    /* The serial collector leaves some garbage in place, except at every fourth time. */
    private static long usedHeap() {
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 4; round++) {
            System.gc();
            least = Math.min(
                    least,
                    Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        }
        return least;
    }

    @TestFactory
    Stream<DynamicTest> loadedSpaces_stayWithinTheBudget_andUseMuchOfIt() {
        return SHAPES.keySet().stream()
                .sorted()
                .map(shape -> DynamicTest.dynamicTest(shape, () -> {
                    Running writer = processes.start(builder -> builder.memory(BUDGET));
                    int count = 0;
                    while (count < 2 * writer.spaces().stats().loaded() + 10) {
                        Space space = writer.space(shape + count++);
                        stored(space, () -> SHAPES.get(shape).accept(space));
                    }
                    long written = heapOf(writer);
                    assertTrue(written <= BUDGET, "written: " + written);

                    Running reader = processes.start(builder -> builder.memory(BUDGET));
                    times(count, index -> reader.space(shape + index).names("", "", 1));
                    long loaded = heapOf(reader);
                    System.out.println(shape + ": " + written + " bytes after writing, " + loaded + " after loading");
                    assertTrue(loaded <= BUDGET && loaded > BUDGET / 2, "loaded: " + loaded);
                }));
    }

    /* what is freed when the spaces are unloaded; the store stays */
    private static long heapOf(Running running) {
        until(running.spaces().engine.snapshots::isIdle);
        long before = usedHeap();
        running.spaces().close();
        return before - usedHeap();
    }

    @Test
    void listenersThatFillTheBudget_getAClearRefusal() {
        Running one = processes.start(builder -> builder.memory(1).patience(Duration.ofMillis(1)));
        one.space("ann").onChange("", change -> {});

        IllegalStateException refusal = assertThrows(
                IllegalStateException.class, () -> one.space("bob").counter("n").value());

        assertTrue(refusal.getMessage().contains("memory(...)"), refusal.getMessage());
        assertEquals(1, one.spaces().stats().loaded());
    }
}
