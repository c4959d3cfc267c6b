// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.examples.hosts.NodeProgram.Command;

/** A running {@link NodeProgram}, as the test sees it. */
final class Node {
    final Host host;

    private final Process process;
    private final PrintStream commands;
    private final Path log;
    private final Thread reader;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

    Node(Host host, Process process, Path log, Ledger ledger) {
        this.host = host;
        this.process = process;
        this.log = log;
        commands = new PrintStream(process.getOutputStream(), true, UTF_8);
        reader = new Thread(() -> read(ledger), "output of " + host.name);
        reader.setDaemon(true);
        reader.start();
    }

    private void read(Ledger ledger) {
        try (Stream<String> lines = process.inputReader(UTF_8).lines()) {
            lines.forEach(line -> {
                if (line.startsWith(NodeProgram.CONFIRMED)) {
                    ledger.confirmed(this, line.substring(NodeProgram.CONFIRMED.length()));
                } else {
                    answers.add(line);
                }
            });
        } catch (UncheckedIOException closed) {
            // The network has been removed, so no test reads the rest.
        }
    }

    String ask(Command command) {
        return ask(command, 0);
    }

    String ask(Command command, int argument) {
        commands.println(command + " " + argument);
        try {
            String answer = answers.poll(2, TimeUnit.MINUTES);
            if (answer == null) {
                throw new AssertionError(host.name + " does not answer " + command + "\n" + log());
            }
            return answer;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    long number(Command command) {
        return Long.parseLong(ask(command));
    }

    Set<String> words(Command command) {
        return Arrays.stream(ask(command).split(" ", -1))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toSet());
    }

    boolean isReady() {
        return Boolean.parseBoolean(ask(Command.HAS_DATA));
    }

    /** Returns whether one line of the log has all these words. */
    boolean hasLogged(String... words) {
        return log().lines().anyMatch(line -> Arrays.stream(words).allMatch(line::contains));
    }

    String log() {
        try {
            return new String(Files.readAllBytes(log), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process, and waits until the ledger has all that it has confirmed. */
    void kill() throws InterruptedException {
        process.toHandle().destroyForcibly(); // unlike the method of the process, this leaves its output open
        reader.join();
        process.waitFor();
    }
}
