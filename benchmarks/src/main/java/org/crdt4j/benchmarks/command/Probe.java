// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A program that measures without JMH, in a JVM of its own. It writes the entries of {@link Results} to the file in its first argument.
 *
 * @param main its class
 * @param heapMiB the heap of its JVM
 * @param arguments its further arguments
 */
public record Probe(Class<?> main, int heapMiB, List<String> arguments) {

    /** Returns a probe with a heap of 6 GiB. */
    public static Probe of(Class<?> main, String... arguments) {
        return new Probe(main, 6 * 1_024, List.of(arguments));
    }

    /** Runs the program. Its file stays in the directory, so that a later failure does not lose its figures. */
    JsonArray run(Path directory) throws IOException, InterruptedException {
        String name = (main.getSimpleName() + " " + String.join(" ", arguments)).strip();
        Path file = directory.resolve(name.replace(' ', '-') + ".json");
        Files.deleteIfExists(file);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heapMiB + "m",
                Jmh.OPENS,
                // JOL can read these objects without it, but throws an exception for each inaccessible field.
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
                "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED",
                "-Djdk.attach.allowAttachSelf=true",
                "-Djol.magicFieldOffset=true",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                file.toString()));
        command.addAll(arguments);
        Path log = Path.of(file + ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (process.waitFor() != 0) {
            throw new IOException(name + " has failed; its output is in " + log);
        }
        return JsonParser.parseString(Files.readString(file)).getAsJsonArray();
    }
}
