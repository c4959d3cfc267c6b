// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.MemoryBudgetProgram.Shape;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The budget against the heap that the garbage collector finds. */
@Tag("long")
final class MemoryBudgetTest {

    @ParameterizedTest
    @EnumSource
    void loadedSpaces_stayWithinTheBudget_andUseMuchOfIt(Shape shape, @TempDir Path folder) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(MemoryBudgetProgram.JVM_OPTIONS);
        command.addAll(List.of(
                "-cp", System.getProperty("java.class.path"), MemoryBudgetProgram.class.getName(), shape.name()));
        Path log = folder.resolve("log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES));
            String output = Files.readString(log);
            assertEquals(0, process.exitValue(), output);
            System.out.print(output);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void listenersThatFillTheBudget_getAClearRefusal() {
        try (Processes processes = new Processes(new MemoryStore())) {
            Running one = processes.start(builder -> builder.memory(1).patience(Duration.ofMillis(1)));
            one.space("ann").onChange("", change -> {});
            IllegalStateException refusal = assertThrows(
                    IllegalStateException.class,
                    () -> one.space("bob").counter("n").value());
            assertTrue(refusal.getMessage().contains("memory(...)"), refusal.getMessage());
            assertEquals(1, one.spaces().stats().loaded());
        }
    }
}
