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
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The providers from npm in a Node.js process; see {@code clients.js}. They are installed once for each clean build. Loading them takes
 * longer than most tests, so a test leaves its process to the next one, without sockets, timers and variables.
 */
final class RealClients implements AutoCloseable {

    private static final Path SOURCES = Path.of("src", "test", "js");
    private static final Path PLACE = Path.of("target", "js");

    /* These end with their input, when the JVM ends. */
    private static final Queue<Process> IDLE = new ConcurrentLinkedQueue<>();

    private final Process node;
    private final BufferedWriter expressions;
    private final BufferedReader results;
    /* False while an expression runs, and after one has failed. */
    private volatile boolean isUsable = true;
    private boolean isClosed;

    /** Starts Node.js, or skips the test if it is missing. */
    RealClients() throws IOException, InterruptedException {
        Process idle = IDLE.poll();
        node = idle == null ? start() : idle;
        expressions = node.outputWriter(StandardCharsets.UTF_8);
        results = node.inputReader(StandardCharsets.UTF_8);
    }

    private static Process start() throws IOException, InterruptedException {
        install();
        return new ProcessBuilder("node", "clients.js")
                .directory(PLACE.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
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
        isUsable = false;
        expressions.write(expression + "\n");
        expressions.flush();
        String result = String.valueOf(results.readLine());
        assertTrue(result.startsWith("="), expression + " " + result);
        isUsable = true;
        return result.substring(1);
    }

    void until(String condition) throws IOException {
        run("await until(() => " + condition + ")");
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        if (isUsable && reset()) {
            IDLE.add(node);
        } else {
            node.destroyForcibly();
        }
    }

    private boolean reset() {
        try {
            return run("await reset()").equals("true");
        } catch (IOException ended) {
            return false;
        }
    }
}
