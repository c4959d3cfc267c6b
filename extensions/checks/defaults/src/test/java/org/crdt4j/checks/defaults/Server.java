// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.crdt4j.testing.Jvm;

/** The process of an {@link Application}, with its output in a file. */
final class Server {

    /* After a fault, a pool can spend a timeout on each of its dead connections. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final Path output;
    private final Process process;

    /** Starts a process that prefers some jars to today's classes. */
    Server(Application.Kind kind, String name, String url, List<Path> jars, Path folder) throws IOException {
        output = folder.resolve(name + ".log");
        process = Jvm.of(Application.class)
                .options("-Xmx192m", "-XX:+UseSerialGC")
                .preferring(jars)
                .process(kind.name(), name, url)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    Ledger ledger() {
        return Ledger.in(lines());
    }

    List<String> linesWith(String text) {
        return lines().stream().filter(line -> line.contains(text)).toList();
    }

    private List<String> lines() {
        try {
            return Files.readAllLines(output, StandardCharsets.ISO_8859_1);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Waits for the first confirmation. Many processes start at once, which can take long. */
    void awaitStart() throws InterruptedException {
        await(
                "has started",
                4 * PATIENCE_NANOS,
                () -> !process.isAlive() || !ledger().confirmed().isEmpty());
        assertTrue(process.isAlive(), this + " has ended");
    }

    /** Waits until a write that is made from now on is confirmed. */
    void awaitConfirmation() throws InterruptedException {
        Ledger before = ledger();
        await("confirms a new write", PATIENCE_NANOS, () -> !before.made().containsAll(ledger().confirmed()));
    }

    /** Ends the process as a rolling update does, when all its writes have an outcome. */
    void stop() throws IOException, InterruptedException {
        if (process.isAlive()) {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
            await(
                    "has an outcome for each write",
                    PATIENCE_NANOS,
                    () -> ledger().open().isEmpty());
            process.getOutputStream().close();
            await("has ended", PATIENCE_NANOS, () -> !process.isAlive());
        }
        assertEquals(0, process.exitValue(), "the exit code of " + this);
    }

    private void await(String what, long nanos, BooleanSupplier condition) throws InterruptedException {
        Watch.until(this + " " + what, Duration.ofNanos(nanos), condition);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void kill() {
        process.destroyForcibly();
    }

    @Override
    public String toString() {
        return output.toString();
    }
}
