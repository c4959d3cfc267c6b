// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Data stored with a released version must open without loss. {@link StoringProgram} wrote the directories and the expected texts with the
 * released jars; never change either. If this test fails, users lose data.
 */
class StoredDirectoriesTest {
    /* Each release since the given one has a directory of that kind. */
    private static final Map<String, ReleasedVersion> KINDS = new TreeMap<>(Map.of(
            "clean", ReleasedVersion.V0_1_0,
            "crashed", ReleasedVersion.V0_1_0,
            "generations", ReleasedVersion.V0_1_0,
            "killed", ReleasedVersion.V0_1_0,
            "torn", ReleasedVersion.V0_1_0,
            "pieces", ReleasedVersion.V0_2_0,
            "compacted", ReleasedVersion.V0_3_0));

    private static final List<String> STORED = Stream.concat(
                    Stream.of("0.1.0-first"),
                    Stream.of(ReleasedVersion.values()).flatMap(StoredDirectoriesTest::directoriesOf))
            .toList();

    private final StoringProgram program =
            new StoringProgram(workloads().stream().map(Class::getName).toList());

    @TempDir
    Path directory;

    private static Stream<String> directoriesOf(ReleasedVersion release) {
        return KINDS.keySet().stream()
                .filter(kind -> release.isAtLeast(KINDS.get(kind)))
                .map(kind -> release + "-" + kind);
    }

    /** Returns the workloads whose objects are opened. */
    List<Class<? extends Workload>> workloads() {
        return List.of(CollectionWorkload.class, SequenceWorkload.class);
    }

    /** Returns the names of the stored objects that none of these workloads opens. */
    Set<String> unopened() {
        return Set.of("yjs");
    }

    /** The gate opens all directories of the last release, and of each earlier one at least one, whose kind varies. */
    static Stream<String> stored() {
        return IntStream.range(0, STORED.size())
                .filter(index ->
                        Scale.isFull() || index % 5 == 0 || STORED.get(index).startsWith(ReleasedVersion.last() + "-"))
                .mapToObj(STORED::get);
    }

    @ParameterizedTest
    @MethodSource("stored")
    void storedByARelease_opensWithEqualValues(String name) throws IOException {
        Recordings.unzip(name + ".zip", directory);
        for (int opened = 1; opened <= 2; opened++) {
            try (Replica replica = program.open(directory, name)) {
                assertValues(name + ".txt", replica, "opened " + opened + " times");
                replica.checkpoint(); // the state written by the current version must open too
            }
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1_0")
    void exportedByARelease_isImportedWithEqualValues(ReleasedVersion release) throws IOException {
        Path file = Recordings.copy(release + "-export.bin", directory);
        try (Replica replica = program.replica("importer", "").open()) {
            program.values(replica); // opening an object makes its type known
            assertEquals(List.of(), replica.importFrom(file));
            assertValues(release + "-clean.txt", replica, "imported");
        }
    }

    /** Compares the objects that the release has printed; later ones have more. */
    private void assertValues(String printed, Replica replica, String when) throws IOException {
        Map<String, String> values = program.values(replica);
        try (InputStream text = Recordings.open(printed)) {
            for (String line : new String(text.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                String[] nameAndValue = line.split(" = ", 2);
                if (!line.isEmpty() && !unopened().contains(nameAndValue[0])) {
                    assertEquals(nameAndValue[1], values.get(nameAndValue[0]), nameAndValue[0] + ", " + when);
                }
            }
        }
    }
}
