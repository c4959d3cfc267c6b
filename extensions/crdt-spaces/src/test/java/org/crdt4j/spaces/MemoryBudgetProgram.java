// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.store.MemoryStore;

/**
 * Writes and loads more spaces than fit, and compares their heap with the budget. It measures the whole heap, so it runs in a process of its
 * own, where no other test allocates or frees anything.
 */
final class MemoryBudgetProgram {

    /** The serial collector leaves some garbage in place unless this ratio is 0. */
    static final List<String> JVM_OPTIONS =
            List.of("-XX:+UseSerialGC", "-XX:MarkSweepDeadRatio=0", "-XX:TieredStopAtLevel=1", "-ea");

    private static final long BUDGET = 4 << 20;

    /** The content of a space, and a number of such spaces that needs more than twice the budget. */
    enum Shape {
        SMALL(1_000, space -> times(5, index -> space.set("cart").add("item " + index))),
        MANY_OBJECTS(
                120, space -> times(200, index -> space.counter("c" + index).increment())),
        MULTIMAP(60, space -> times(500, index -> space.multiMap("m").put(index, 1))),
        TEXT(300, space -> times(500, index -> space.text("t").insert(index / 2, "a"))),
        LONG_VALUE(80, space -> space.register("r").assign("x".repeat(100_000)));

        final int spaces;

        @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
        final Consumer<Space> fill;

        Shape(int spaces, Consumer<Space> fill) {
            this.spaces = spaces;
            this.fill = fill;
        }
    }

    private MemoryBudgetProgram() {}

    public static void main(String[] arguments) {
        Shape shape = Shape.valueOf(arguments[0]);
        try (Processes processes = new Processes(new MemoryStore())) {
            Running writer = processes.start(builder -> builder.memory(BUDGET));
            times(shape.spaces, index -> {
                Space space = writer.space("space" + index);
                stored(space, () -> shape.fill.accept(space));
            });
            long written = heapOf(writer.spaces());

            Running reader = processes.start(builder -> builder.memory(BUDGET));
            times(shape.spaces, index -> reader.space("space" + index).names("", "", 1));
            long fitting = reader.spaces().stats().loaded();
            long loaded = heapOf(reader.spaces());

            System.out.println(shape + ": " + written + " bytes after writing, " + loaded + " after loading, in "
                    + fitting + " spaces");
            assertTrue(fitting < shape.spaces, "not all spaces fit");
            assertTrue(written <= BUDGET, "the written spaces stay within the budget");
            assertTrue(loaded <= BUDGET, "the loaded spaces stay within the budget");
            assertTrue(loaded > BUDGET / 2, "the loaded spaces use half of the budget");
        }
    }

    private static void times(int count, IntConsumer action) {
        IntStream.range(0, count).forEach(action);
    }

    /* Returns what is freed when the spaces are unloaded. The timer ends first, since a round of upkeep may refer to unloaded spaces. */
    private static long heapOf(Spaces spaces) {
        until(spaces.engine.snapshots::isIdle);
        spaces.engine.threads.timer.close();
        spaces.engine.threads.timer.awaitEnd(Long.MAX_VALUE);
        List<WeakReference<Object>> loaded = spaces.engine.spaces.cache.values().stream()
                .map(WeakReference<Object>::new)
                .toList();
        long before = usedHeap();
        spaces.close();
        until(() -> {
            System.gc();
            return loaded.stream().allMatch(space -> space.refersTo(null));
        });
        return before - usedHeap();
    }

    /* The current usage would include the allocation buffers that threads have reserved since the collection. */
    private static long usedHeap() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
