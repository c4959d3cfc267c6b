// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs all conformance cases of a directory and reports one line per case.
 *
 * <p>A line consists of {@code ok}, {@code FAIL} or {@code skip}, the name of the case, and the reason. If a type also has an
 * operation-based flavour, a second line {@code ok NAME (op)} follows. It is omitted if the case delivers deltas out of causal order
 * without the tag {@code non-causal}, since operations need causal delivery. The last line has the totals: {@code 12 passed, 0 failed, 3
 * skipped}; a case passes if all its flavours do.
 */
public final class ConformanceRunner {

    private static final String SUFFIX = ".json";

    private final TypeRegistry types;

    /**
     * Creates a runner.
     *
     * @param types the known types; cases of other types are skipped
     */
    public ConformanceRunner(TypeRegistry types) {
        this.types = Objects.requireNonNull(types, "types");
    }

    /**
     * Runs the cases of all {@code .json} files of a directory, in the order of their names. A malformed file does not prevent the others
     * from running.
     *
     * @param directory the directory; subdirectories are ignored
     * @param lines receives the lines of the report
     * @return the totals
     * @throws MalformedFileException if the directory does not exist, or has no such file
     */
    public Summary run(Path directory, Consumer<String> lines) throws MalformedFileException {
        int passed = 0;
        int failed = 0;
        int skipped = 0;
        List<String> malformed = new ArrayList<>();
        for (Path file : files(directory)) {
            try {
                for (ConformanceCase given : CaseFile.read(file)) {
                    Outcome outcome = run(given, lines);
                    passed += outcome instanceof Outcome.Passed ? 1 : 0;
                    failed += outcome instanceof Outcome.Failed ? 1 : 0;
                    skipped += outcome instanceof Outcome.Skipped ? 1 : 0;
                }
            } catch (MalformedFileException e) {
                malformed.add(String.valueOf(e.getMessage()));
            }
        }
        Summary summary = new Summary(passed, failed, skipped, malformed);
        lines.accept(summary.line());
        return summary;
    }

    private static List<Path> files(Path directory) throws MalformedFileException {
        if (!Files.isDirectory(directory)) {
            throw new MalformedFileException(directory + " is not a directory");
        }
        try (Stream<Path> entries = Files.list(directory)) {
            List<Path> files = entries.filter(
                            file -> file.getFileName().toString().endsWith(SUFFIX))
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new MalformedFileException(directory + " has no " + SUFFIX + " file");
            }
            return files;
        } catch (IOException e) {
            throw new MalformedFileException(directory + " cannot be read: " + e, e);
        }
    }

    /**
     * Runs one case in all flavours of its type.
     *
     * @param lines receives the lines of the report
     * @return the outcome; failed if any flavour failed
     */
    public Outcome run(ConformanceCase given, Consumer<String> lines) {
        Optional<TypeAdapter<?>> adapter = types.adapter(given.type());
        Outcome outcome =
                adapter.isPresent() ? given.run(adapter.get()) : new Outcome.Skipped("unknown type " + given.type());
        lines.accept(outcome.line(given.id()));
        Optional<TypeAdapter<?>> operationBased = types.operationBased(given.type());
        if (operationBased.isEmpty()) {
            return outcome;
        }
        Outcome further = given.run(operationBased.get());
        if (further instanceof Outcome.Skipped) {
            return outcome;
        }
        lines.accept(further.line(given.id() + " (op)"));
        return further instanceof Outcome.Failed && !(outcome instanceof Outcome.Failed) ? further : outcome;
    }

    /**
     * The totals of a directory.
     *
     * @param passed the number of cases that passed
     * @param failed the number of cases that failed
     * @param skipped the number of cases that were not run
     * @param malformed an error message for each file that could not be read
     */
    public record Summary(int passed, int failed, int skipped, List<String> malformed) {

        /** Creates a summary with a copy of the list. */
        public Summary {
            malformed = List.copyOf(malformed);
        }

        /**
         * Returns the last line of the report.
         *
         * @return the totals
         */
        public String line() {
            return passed + " passed, " + failed + " failed, " + skipped + " skipped";
        }

        /**
         * Returns the exit code of a command.
         *
         * @return 2 if a file could not be read, otherwise 1 if a case failed, otherwise 0
         */
        public int exitCode() {
            return malformed.isEmpty() ? failed == 0 ? 0 : 1 : 2;
        }
    }
}
