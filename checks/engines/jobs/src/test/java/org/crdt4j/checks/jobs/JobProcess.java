// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a job in a JVM of its own. */
final class JobProcess {

    private JobProcess() {}

    /** Returns the result of {@link #linesOf}, sorted. */
    static List<String> run(Path folder, List<String> options, Class<?> job, String... arguments)
            throws IOException, InterruptedException {
        return linesOf(folder, options, job, arguments).stream().sorted().toList();
    }

    /**
     * Returns the lines that the job has written to the file that is its first argument.
     *
     * @param options options of the JVM
     * @param arguments further arguments of the job
     */
    static List<String> linesOf(Path folder, List<String> options, Class<?> job, String... arguments)
            throws IOException, InterruptedException {
        Path result = Files.createTempFile(folder, "result", ".txt");
        Path log = Files.createTempFile(folder, "log", ".txt");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + folder));
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), job.getName(), result.toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES) && process.exitValue() == 0, Files.readString(log));
        } finally {
            process.destroyForcibly();
        }
        return Files.readAllLines(result);
    }
}
