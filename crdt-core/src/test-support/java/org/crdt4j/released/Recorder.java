// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.crdt4j.testing.Jvm;
import org.crdt4j.testing.Repository;

/**
 * Runs the programs that write the recordings of a release, each in a process of its own. The {@code RecordingsTest} of a module says which.
 *
 * <p>{@code .ci/release record} sets {@code crdt4j.record} to a folder with the jars of the new release. The programs then run on those
 * jars, and their files become part of the checkout. Without that property, they run on today's classes and write to a temporary folder,
 * which shows that the next release can be recorded.
 */
public final class Recorder {

    /** The day of {@link #runInThePast}. */
    public static final LocalDate DAY_IN_THE_PAST = LocalDate.of(2021, 1, 10);

    private static final String JARS = System.getProperty("crdt4j.record", "");

    private final Path scratch;
    private final Path target;

    /**
     * Makes a recorder for one folder of recordings.
     *
     * @param scratch an empty temporary folder
     * @param target the folder of the recordings, relative to the root of the project
     */
    public Recorder(Path scratch, String target) {
        this.scratch = scratch;
        this.target = (isRecording() ? Repository.ROOT : scratch).resolve(target);
    }

    /** {@return whether a release is being recorded} */
    public static boolean isRecording() {
        return !JARS.isEmpty();
    }

    /** {@return a new empty folder} */
    public Path folder() throws IOException {
        return Files.createTempDirectory(scratch, "folder");
    }

    /** {@return the folder of the recordings} */
    public Path target() throws IOException {
        return Files.createDirectories(target);
    }

    /** Runs a program to its end, and returns what it has printed. */
    public String run(Class<?> main, Object... arguments) throws IOException, InterruptedException {
        return outputOf(process(main, arguments), main);
    }

    /** Runs a program whose recorded times have to be in the past on every machine that runs the tests. */
    public void runInThePast(Class<?> main, Object... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = process(main, arguments);
        if (isRecording()) {
            builder.command().addAll(0, List.of("faketime", "-f", "@" + DAY_IN_THE_PAST + " 12:00:00"));
            builder.environment().put("TZ", "UTC");
            // The timed waits of the JVM need these two.
            builder.environment().put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
            builder.environment().put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        }
        outputOf(builder, main);
    }

    /** Runs a program, and kills it when it has printed some lines. */
    public void kill(int lines, Class<?> main, Object... arguments) throws IOException, InterruptedException {
        Process process = process(main, arguments).start();
        try (BufferedReader output = process.inputReader()) {
            long printed = output.lines().limit(lines).count();
            process.destroyForcibly().waitFor();
            assertEquals(lines, printed, main.getSimpleName() + " has ended too early");
        }
    }

    /** Keeps bytes as the recording {@code VERSION-name}. */
    public void keep(String name, byte[] bytes) throws IOException {
        assertTrue(bytes.length > 0, name + " is empty");
        Files.write(target().resolve(ReleasedVersion.last() + "-" + name), bytes);
    }

    /** Keeps a text as the recording {@code VERSION-name}. */
    public void keep(String name, String text) throws IOException {
        keep(name, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Keeps a file, or a folder as a ZIP file, as the recording {@code VERSION-name}. */
    public void keep(String name, Path written) throws IOException {
        keep(name, Files.isDirectory(written) ? zip(written) : Files.readAllBytes(written));
    }

    private static byte[] zip(Path folder) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Stream<Path> all = Files.walk(folder);
                ZipOutputStream zip = new ZipOutputStream(bytes)) {
            List<Path> files = all.filter(Files::isRegularFile).sorted().toList();
            assertTrue(!files.isEmpty(), "The program has written no file.");
            for (Path file : files) {
                zip.putNextEntry(new ZipEntry(folder.relativize(file).toString().replace('\\', '/')));
                Files.copy(file, zip);
            }
        }
        return bytes.toByteArray();
    }

    private static ProcessBuilder process(Class<?> main, Object... arguments) throws IOException {
        Jvm jvm = Jvm.of(main).options("-Dstdout.encoding=UTF-8", "--enable-native-access=ALL-UNNAMED");
        if (isRecording()) {
            List<Path> jars = new ArrayList<>();
            try (Stream<Path> files = Files.list(Path.of(JARS))) {
                files.sorted().forEach(jars::add);
            }
            jvm.replacingModules(jars);
        }
        return jvm.process(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    }

    private static String outputOf(ProcessBuilder builder, Class<?> main) throws IOException, InterruptedException {
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), () -> main.getSimpleName() + " has failed after this output:\n" + output);
        return output.replace(System.lineSeparator(), "\n");
    }
}
