// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A program prints the same on the jars of the last release and on today's classes, unless {@code differences.txt} gives the reason. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SameBehaviour {
    @TempDir
    Path directory;

    /** One program of some {@link Stories}. */
    record Program(String name, Class<? extends Stories> stories, Supplier<Stories> today) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Returns what makes today's stories of this module. */
    abstract List<Supplier<Stories>> stories();

    List<Program> programs() {
        List<Program> programs = new ArrayList<>();
        for (Supplier<Stories> today : stories()) {
            Stories stories = today.get();
            for (String name : new TreeSet<>(stories.programs(Path.of("")).keySet())) {
                programs.add(new Program(name, stories.getClass(), today));
            }
        }
        return programs;
    }

    /** The gate has these two stories only in their variant with a long absence. */
    Stream<Program> chosenPrograms() {
        Set<String> costly = Set.of("random collections", "random texts and lists");
        return programs().stream().filter(program -> Scale.isFull() || !costly.contains(program.name));
    }

    @ParameterizedTest
    @MethodSource("chosenPrograms")
    void program_printsWhatItPrintedOnTheLastRelease(Program program) throws IOException {
        Map<String, ListedDifferences.Line> differences = ListedDifferences.ofResults();
        Supplier<Stories> old = () -> ReleasedVersion.last().start(Stories.class, program.stories);
        Map<String, String> released = run(program.name, old, old);
        Map<String, String> today = run(program.name, program.today, program.today);

        assertEquals(released.keySet(), today.keySet());
        released.forEach((output, value) -> {
            ListedDifferences.Line listed = differences.get(output);
            if (listed == null) {
                assertEquals(value, today.get(output), output);
            } else {
                assertEquals(listed.columns().get(1), today.get(output), output);
                assertNotEquals(value, today.get(output), () -> output + " is listed, but does not differ");
            }
        });
    }

    @Test
    void eachListedDifference_isOfAProgram() throws IOException {
        List<String> names = Stream.concat(
                        programs().stream().map(Program::name),
                        Stream.of(RecordHistoriesTest.PROGRAM, RandomCallsTest.PROGRAM))
                .toList();
        ListedDifferences.ofResults()
                .keySet()
                .forEach(output -> assertTrue(names.contains(output.split(": ", -1)[0]), output));
    }

    /** Returns what a program prints. An output with several lines has one for each object, which is listed as {@code program: object}. */
    Map<String, String> run(String name, Supplier<Stories> storing, Supplier<Stories> running) throws IOException {
        Path stored = Files.createTempDirectory(directory, "stored");
        storing.get().store(stored);
        List<String> lines =
                running.get().programs(stored).get(name).get().lines().toList();
        if (lines.size() == 1) {
            return Map.of(name, lines.get(0));
        }
        Map<String, String> outputs = new TreeMap<>();
        for (String line : lines) {
            String[] objectAndValue = line.split(" ?= ?", 2);
            outputs.put(name + ": " + objectAndValue[0], objectAndValue[1]);
        }
        return outputs;
    }
}
