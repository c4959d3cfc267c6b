// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.console;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.examples.input.InputException;

/** The work of a command, and its exit codes. */
@FunctionalInterface
public interface Job {

    /** The command has succeeded. */
    int DONE = 0;

    /** The command has failed. */
    int FAILED = 1;

    /** The arguments are invalid, or a file is unusable. */
    int USAGE = 2;

    /**
     * Runs the job.
     *
     * @return the exit code
     * @throws IOException if it fails
     * @throws InputException if a file is unusable
     * @throws UsageException if the arguments are invalid
     */
    int run() throws IOException, InputException, UsageException;

    /**
     * Runs a job and turns an exception into one line of output and an exit code.
     *
     * @param usage the usage of the command
     * @param err receives the line
     */
    static int guarded(String usage, PrintStream err, Job job) {
        try {
            return job.run();
        } catch (UsageException | InvalidPathException e) {
            err.println("crdt: " + PrintableText.escape(String.valueOf(e.getMessage())) + "; usage: crdt " + usage);
            return USAGE;
        } catch (InputException e) {
            err.println("crdt: " + PrintableText.escape(String.valueOf(e.getMessage())));
            return USAGE;
        } catch (IOException e) {
            err.println("crdt: " + PrintableText.escape(Cause.of(e)));
            return FAILED;
        }
    }

    /**
     * Returns a directory that the user has named, and creates it if it is missing.
     *
     * @param name its path
     * @throws UsageException if it cannot be created
     */
    static Path directory(String name) throws UsageException {
        Path directory = Path.of(name);
        try {
            return Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UsageException(name + " cannot be created as a directory: " + Cause.of(e));
        }
    }
}
