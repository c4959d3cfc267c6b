// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.editors;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A temporary directory for the servers and their data. Closing deletes it. */
final class WorkingDirectory implements AutoCloseable {

    final Path path;

    WorkingDirectory() throws IOException {
        path = Files.createTempDirectory("crdt-editors");
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
