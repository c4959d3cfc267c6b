// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.editors;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.support.WorkingDirectory;

/**
 * Measures the processor time that each server takes for a keystroke: directly after its start, and after a warm-up with two and with 100
 * editors. It needs Node.js and npm.
 */
public final class KeystrokesProbe {

    private static final int PAIR = 2;
    private static final int CROWD = 100;

    /** The keystrokes of the five phases, in their order. Two editors type in the first three. */
    record Counts(int cold, int pairWarmUp, int pair, int crowdWarmUp, int crowd) {}

    private final Path file;
    private final JsonArray entries = new JsonArray();

    private KeystrokesProbe(Path file) {
        this.file = file;
    }

    /** Runs the program. Arguments: the file to write, and the keystrokes of the five phases. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        int[] numbers = Stream.of(arguments).skip(1).mapToInt(Integer::parseInt).toArray();
        Counts counts = new Counts(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4]);
        try (WorkingDirectory directory = new WorkingDirectory("crdt-editors")) {
            Contender.install(directory.path());
            measure(directory.path(), counts, Path.of(arguments[0]));
        }
    }

    /** Measures the servers that are installed in a directory. The file is written after each figure, so a later failure loses none. */
    static void measure(Path directory, Counts counts, Path file) throws IOException, InterruptedException {
        Files.createDirectories(directory.resolve(Contender.PAGES));
        KeystrokesProbe probe = new KeystrokesProbe(file);
        for (Contender contender : Contender.values()) {
            try (ServerProcess server = contender.serve(directory)) {
                Keystrokes keystrokes = new Keystrokes(server);
                probe.add("editors-cold", PAIR, contender, keystrokes.type(PAIR, counts.cold()));
                keystrokes.type(PAIR, counts.pairWarmUp());
                probe.add("editors-keystroke", PAIR, contender, keystrokes.type(PAIR, counts.pair()));
                // The JVM compiles much again after the first crowd has left, so the warm-up has two documents.
                keystrokes.type(CROWD, counts.crowdWarmUp() / 2);
                keystrokes.type(CROWD, counts.crowdWarmUp() / 2);
                probe.add("editors-keystroke", CROWD, contender, keystrokes.type(CROWD, counts.crowd()));
            }
        }
    }

    private void add(String measure, int editors, Contender contender, long nanos) throws IOException {
        entries.add(Results.time(measure, editors, contender.name(), nanos));
        Files.writeString(file, entries.toString());
    }
}
