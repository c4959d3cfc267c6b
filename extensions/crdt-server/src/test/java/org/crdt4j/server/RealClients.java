// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The providers from npm in a Node.js process; see {@code clients.js}. They are installed once for each clean build. */
final class RealClients implements AutoCloseable {

    private static final Path SOURCES = Path.of("src", "test", "js");
    private static final Path PLACE = Path.of("target", "js");

    private final Process node;
    private final BufferedWriter expressions;
    private final BufferedReader results;

    /** Starts Node.js, or skips the test if it is missing. */
    RealClients() throws IOException, InterruptedException {
        install();
        node = new ProcessBuilder("node", "clients.js")
                .directory(PLACE.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        expressions = node.outputWriter(StandardCharsets.UTF_8);
        results = node.inputReader(StandardCharsets.UTF_8);
    }

    /* The tests run in several processes, and each installation begins by deleting the packages. */
    private static synchronized void install() throws IOException, InterruptedException {
        Files.createDirectories(PLACE);
        try (FileChannel guard =
                FileChannel.open(PLACE.resolve("installing"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            guard.lock(); // closing the channel releases it
            installIfOutdated();
        }
    }

    private static void installIfOutdated() throws IOException, InterruptedException {
        for (String file : List.of("package.json", "package-lock.json", "clients.js")) {
            Path copy = PLACE.resolve(file);
            if (!Files.exists(copy) || Files.mismatch(SOURCES.resolve(file), copy) >= 0) {
                Files.copy(SOURCES.resolve(file), copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Path lock = PLACE.resolve("package-lock.json");
        Path installed = PLACE.resolve("installed.json");
        if (Files.exists(installed) && Files.mismatch(lock, installed) < 0) {
            return;
        }
        Process npm;
        try {
            npm = new ProcessBuilder("npm", "ci", "--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts")
                    .directory(PLACE.toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException missing) {
            npm = abort("There is no npm here: the real providers were NOT tested against.");
        }
        String output = new String(npm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (npm.waitFor() != 0) {
            abort("npm cannot install the providers here: they were NOT tested against.\n" + output);
        }
        Files.copy(lock, installed, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Evaluates an expression of one line, which may await. */
    String run(String expression) throws IOException {
        expressions.write(expression + "\n");
        expressions.flush();
        String result = String.valueOf(results.readLine());
        assertTrue(result.startsWith("="), expression + " " + result);
        return result.substring(1);
    }

    void until(String condition) throws IOException {
        run("await until(() => " + condition + ")");
    }

    @Override
    public void close() {
        node.destroyForcibly();
    }
}
