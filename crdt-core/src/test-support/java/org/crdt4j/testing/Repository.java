// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testing;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The checkout of the project, for tests that run in the folders of several modules. */
public final class Repository {

    /** The folder with the root POM. */
    public static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
            .filter(folder -> Files.isDirectory(folder.resolve(".mvn")))
            .findFirst()
            .orElseThrow();

    private Repository() {}

    /** {@return the folders below the root that have a POM} */
    public static List<Path> modules() {
        return foldersBelow(ROOT)
                .filter(folder -> Files.isRegularFile(folder.resolve("pom.xml")))
                .toList();
    }

    /* It stays out of the folders in which a running build adds and deletes files. */
    private static Stream<Path> foldersBelow(Path parent) {
        return Stream.of(parent.toFile().listFiles(File::isDirectory))
                .filter(folder -> !folder.getName().matches("\\..*|src|target|out|node_modules"))
                .map(File::toPath)
                .flatMap(folder -> Stream.concat(Stream.of(folder), foldersBelow(folder)));
    }

    /** {@return whether the checkout has the folder of the extensions, without which the library builds too} */
    public static boolean hasExtensions() {
        return Files.isDirectory(ROOT.resolve("extensions"));
    }
}
