// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Run;
import org.crdt4j.benchmarks.report.Template;

/** Runs {@code crdt bench}, which measures the figures of the pages, stores them, and writes the pages. */
public final class BenchCommand {

    static final int DONE = 0;
    static final int FAILED = 1;
    static final int USAGE = 2;

    private static final String HELP = """
            usage: %s TASK

              --page --only PARTS   measures the parts, stores their figures and writes the pages
              --smoke --only PARTS  runs each JMH benchmark of the parts once, and stores nothing
              --docs                only writes the pages, from the stored figures
            %s
            PARTS is "all", or some of these, separated by commas. The minutes are for two idle cores.
            %s
            Do not use the machine during a run. The exit code is 1 after a failure, and 2 for a wrong usage.
            """;
    private static final String LIBRARY_TASKS = """
              --readme              measures and prints the table of the README in about four minutes, and stores nothing
              --check               fails if a basic operation has become slower or allocates more than its limit
            """;

    private final Suite suite;
    private final Path repository;
    private final PrintStream out;
    private final PrintStream err;
    private final Session session;

    BenchCommand(Suite suite, Path repository, PrintStream out, PrintStream err) {
        this.suite = suite;
        this.repository = repository;
        this.out = out;
        this.err = err;
        session = new Session(repository, err);
    }

    /** Runs the command for the library. The arguments are the root of the repository, and then those of the command. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        runAndExit(LibrarySuite.create(), arguments);
    }

    /** Runs the command for a suite, with the arguments of {@link #main}, and ends the process. */
    public static void runAndExit(Suite suite, String[] arguments) throws InterruptedException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(new BenchCommand(suite, Path.of(arguments[0]), out, err)
                .run(List.of(arguments).subList(1, arguments.length)));
    }

    int run(List<String> arguments) throws InterruptedException {
        boolean namesParts = arguments.size() == 3 && arguments.get(1).equals("--only");
        String task = namesParts ? arguments.getFirst() + " PARTS" : String.join(" ", arguments);
        try {
            return switch (task) {
                case "", "--help" -> help(out, DONE);
                case "--docs" -> writePages();
                case "--readme" -> forParts("readme", this::readme);
                case "--check" -> forParts(Check.NAME, this::check);
                case "--page PARTS" -> forParts(arguments.getLast(), this::page);
                case "--smoke PARTS" -> forParts(arguments.getLast(), session::smoke);
                default -> help(err, USAGE);
            };
        } catch (IOException | IllegalArgumentException failure) {
            err.println("crdt bench: " + failure.getMessage());
            return FAILED;
        }
    }

    private interface Task {
        void run(Part part) throws IOException, InterruptedException;
    }

    /* A part that fails does not stop the others. */
    private int forParts(String names, Task task) throws InterruptedException {
        List<Part> parts = new ArrayList<>();
        for (String name : names.split(",", -1)) {
            List<Part> named = name.equals("all")
                    ? suite.parts()
                    : suite.part(name).stream().toList();
            if (named.isEmpty()) {
                err.println("crdt bench: there is no part named \"" + name + "\"; --help lists the parts");
                return USAGE;
            }
            parts.addAll(named);
        }
        int exitCode = DONE;
        for (Part part : parts) {
            try {
                task.run(part);
            } catch (IOException failure) {
                err.println("crdt bench: " + part.name() + ": " + failure.getMessage());
                exitCode = FAILED;
            }
        }
        return exitCode;
    }

    private void page(Part part) throws IOException, InterruptedException {
        session.measure(part).write(suite.file(repository, part));
        out.println("written: " + suite.file(repository, part));
        writePages();
    }

    private int writePages() throws IOException {
        for (Map.Entry<Path, String> page : suite.stalePages(repository).entrySet()) {
            Files.writeString(page.getKey(), page.getValue());
            out.println("written: " + page.getKey());
        }
        return DONE;
    }

    private void readme(Part part) throws IOException, InterruptedException {
        Template table = LibrarySuite.readmeTable();
        out.print(table.render(Map.of(part.name(), session.measure(part.withCells(table.cells())))));
    }

    private void check(Part part) throws IOException, InterruptedException {
        Results before = new Results(Run.read(suite.file(repository, part)).results());
        if (!Check.passes(before, new Results(session.measure(part).results()), out)) {
            throw new IOException("an operation is slower or allocates more than it may");
        }
    }

    private int help(PrintStream to, int exitCode) {
        String parts = suite.parts().stream()
                .map(part -> String.format(Locale.ROOT, "  %-12s %2d min%n", part.name(), part.minutes()))
                .collect(Collectors.joining());
        to.printf(HELP, suite.command(), suite.part(Check.NAME).isPresent() ? LIBRARY_TASKS : "", parts);
        return exitCode;
    }
}
