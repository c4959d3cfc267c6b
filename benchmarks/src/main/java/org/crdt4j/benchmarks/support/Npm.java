// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.support;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Installs the peers that run in Node.js. */
public final class Npm {

    private Npm() {}

    /**
     * Copies a script and its {@code package.json} and {@code package-lock.json} into a directory, and installs these packages there.
     *
     * @param owner a class of the package that has the three files as resources
     */
    public static void install(Class<?> owner, String script, Path directory) throws IOException, InterruptedException {
        for (String file : List.of("package.json", "package-lock.json", script)) {
            try (InputStream content = Objects.requireNonNull(owner.getResourceAsStream(file), file)) {
                Files.copy(content, directory.resolve(file));
            }
        }
        Process npm = new ProcessBuilder(
                        "npm", "ci", "--loglevel=error", "--prefer-offline", "--ignore-scripts", "--no-audit")
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (npm.waitFor() != 0) {
            throw new IOException("npm has failed with code " + npm.exitValue());
        }
    }
}
