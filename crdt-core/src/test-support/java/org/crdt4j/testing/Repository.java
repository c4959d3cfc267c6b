// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The checkout of the project, for tests that run in the folders of several modules. */
public final class Repository {

    /** The folder with the root POM. */
    public static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
            .filter(folder -> Files.isDirectory(folder.resolve(".mvn")))
            .findFirst()
            .orElseThrow();

    private Repository() {}

    /** {@return whether the checkout has the folder of the extensions, without which the library builds too} */
    public static boolean hasExtensions() {
        return Files.isDirectory(ROOT.resolve("extensions"));
    }
}
