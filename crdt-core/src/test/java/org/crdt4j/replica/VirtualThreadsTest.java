// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link PinnedThreads} on the JDKs that {@code JAVA21_HOME} and {@code JAVA25_HOME} name, or that are installed beside this one. */
@Tag("slow")
final class VirtualThreadsTest {

    @ParameterizedTest
    @ValueSource(ints = {21, 25})
    void pinnedThreads_doNotHang(int version, @TempDir Path directory) throws Exception {
        Optional<Path> home = homeOf(version);
        assumeTrue(
                homeOf(21).isPresent() || homeOf(25).isPresent(),
                "virtual threads were NOT tested: install JDK 21 or 25, or set JAVA21_HOME or JAVA25_HOME");
        assumeTrue(home.isPresent(), "there is no JDK " + version + " here, so only the other one runs the program");
        List<String> command =
                new ArrayList<>(List.of(home.get().resolve("bin/java").toString()));
        if (version == 25) {
            command.add("-XX:LockingMode=1");
        }
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-ea",
                "-Djdk.virtualThreadScheduler.parallelism=2",
                "-cp",
                System.getProperty("java.class.path"),
                PinnedThreads.class.getName()));
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), "the program has not ended");
            assertEquals(0, process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }

    private static Optional<Path> homeOf(int version) throws IOException {
        String named = System.getenv("JAVA" + version + "_HOME");
        Path own = Path.of(System.getProperty("java.home"));
        if (named != null && !named.isEmpty()) {
            return Optional.of(Path.of(named));
        } else if (Runtime.version().feature() == version) {
            return Optional.of(own);
        }
        try (Stream<Path> homes = Files.list(own.getParent())) {
            for (Path home : homes.sorted().toList()) {
                Path release = home.resolve("release");
                if (Files.isRegularFile(release) && Files.readString(release).contains("JAVA_VERSION=\"" + version)) {
                    return Optional.of(home);
                }
            }
        }
        return Optional.empty();
    }
}
