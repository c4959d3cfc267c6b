// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The test resources that released versions have written. */
final class Recordings {
    /** The folder of the library's recordings. Those of the extensions are in the same place below their folder. */
    static final String OF_THE_LIBRARY = "checks/released/src/test/resources/org/crdt4j/released";

    private Recordings() {}

    static InputStream open(String name) {
        return Objects.requireNonNull(Recordings.class.getResourceAsStream(name), name);
    }

    /** Copies a resource into a directory, and returns the file. */
    static Path copy(String name, Path directory) throws IOException {
        Path file = directory.resolve(name);
        try (InputStream bytes = open(name)) {
            Files.copy(bytes, file);
        }
        return file;
    }

    static void unzip(String name, Path directory) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(open(name))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }
}
