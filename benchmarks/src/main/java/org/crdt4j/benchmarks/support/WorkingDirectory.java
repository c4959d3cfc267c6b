// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A temporary directory for the files of a measurement. Closing deletes it. */
public final class WorkingDirectory implements AutoCloseable {

    private final Path path;

    /** Creates a directory whose name begins with a prefix. */
    public WorkingDirectory(String prefix) throws IOException {
        path = Files.createTempDirectory(prefix);
    }

    /** Returns the directory. */
    public Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        delete(path);
    }

    /** Deletes a directory with all its files. */
    public static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
