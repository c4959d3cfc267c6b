// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;

/**
 * Measures the elapsed time of new JVMs that run {@link FirstCalls}, with and without an archive of classes. It uses the options that the
 * page on performance shows. A figure is the lowest of several turns.
 */
public final class StartProbe {
    private static final String JAR = "app.jar";
    private static final String ARCHIVE = "app.jsa";
    private static final String OUTPUT = "output.txt";

    static final String WRITE_ARCHIVE = "-XX:ArchiveClassesAtExit=" + ARCHIVE;
    static final String USE_ARCHIVE = "-XX:SharedArchiveFile=" + ARCHIVE;

    private final JsonArray entries = new JsonArray();
    private final Path folder;
    private final int turns;

    private StartProbe(Path folder, int turns) {
        this.folder = folder;
        this.turns = turns;
    }

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(7)));
    }

    static JsonArray measure(int turns) throws IOException, InterruptedException {
        StartProbe probe = new StartProbe(Files.createTempDirectory("crdt-bench"), turns);
        try {
            ApplicationJar.write(probe.folder.resolve(JAR));
            probe.add(Measure.START_FLOOR, "floor");
            probe.add(Measure.START_ADD, "add");
            probe.add(Measure.START_SAVE, "save");
            probe.add(Measure.START_WRITE, "write");
            probe.add(Measure.START_SYNC, "sync");
        } finally {
            for (String name : List.of(JAR, ARCHIVE, OUTPUT)) {
                Files.deleteIfExists(probe.folder.resolve(name));
            }
            Files.delete(probe.folder);
        }
        return probe.entries;
    }

    private void add(Measure measure, String job) throws IOException, InterruptedException {
        Files.deleteIfExists(folder.resolve(ARCHIVE));
        time(job, WRITE_ARCHIVE);
        Turns.check(Files.exists(folder.resolve(ARCHIVE)), "the JVM has written no archive");
        long without = Long.MAX_VALUE;
        long with = Long.MAX_VALUE;
        for (int turn = 0; turn < turns; turn++) {
            without = Math.min(without, time(job));
            // Without -Xshare:on, a JVM that cannot use the archive would start all the same.
            with = Math.min(with, time(job, USE_ARCHIVE, "-Xshare:on"));
        }
        entries.add(Results.time(measure, 0, "OURS", without));
        entries.add(Results.time(measure, 0, "ARCHIVE", with));
    }

    private long time(String job, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options));
        command.addAll(List.of("-jar", JAR, job));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(OUTPUT).toFile());
        long start = System.nanoTime();
        int exitCode = builder.start().waitFor();
        long elapsed = System.nanoTime() - start;
        if (exitCode != 0) {
            throw new IOException(command + " failed: " + Files.readString(folder.resolve(OUTPUT)));
        }
        return elapsed;
    }
}
