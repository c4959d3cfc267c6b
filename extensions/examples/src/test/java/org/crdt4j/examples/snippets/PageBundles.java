// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Bundles the scripts of {@code src/test/js} with their packages from npm. */
public final class PageBundles {

    private static final Path SOURCES = Path.of("src", "test", "js");

    private PageBundles() {}

    /** Returns a directory with the script as {@code bundle.js}. Skips the test without npm. */
    public static Path build(String script) throws IOException, InterruptedException {
        // Tests in other processes may bundle the same script at the same time.
        Path built = Files.createTempDirectory(
                Files.createDirectories(Path.of("target", "pages").toAbsolutePath()), script);
        for (String file : List.of("package.json", "package-lock.json", script)) {
            Files.copy(SOURCES.resolve(file), built.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        run(built, "npm", "ci", "--prefer-offline", "--no-audit", "--no-fund");
        run(built, "npx", "--no", "--", "esbuild", script, "--bundle", "--outfile=bundle.js");
        return built;
    }

    private static void run(Path directory, String... command) throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException missing) {
            process = abort("There is no npm here: the page was NOT tested.");
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }
}
