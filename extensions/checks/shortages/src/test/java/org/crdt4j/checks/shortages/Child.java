// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.crdt4j.testing.Jvm;

/** A service in a process of its own, with a small heap. Its log is in the folder of the run. */
final class Child extends Side {

    private final Path log;
    private final Process process;
    private final Writer commands;
    private final Thread reader = new Thread(this::readOutput);
    private final Map<Integer, CompletableFuture<String>> answers = new ConcurrentHashMap<>();
    private int nextCommand;
    private volatile boolean hasEnded;

    Child(String name, List<String> arguments, Jvm jvm, Path folder) {
        super(name);
        log = folder.resolve(name + ".log");
        String[] all = Stream.concat(Stream.of(name), arguments.stream()).toArray(String[]::new);
        try {
            ProcessBuilder builder = jvm.options(
                            "-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=warning:stderr")
                    .process(all)
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
            // Otherwise glibc reserves 64 MB for a new thread, and uses up the address space that ThreadLimit leaves
            // free.
            builder.environment().put("MALLOC_ARENA_MAX", "1");
            process = builder.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        commands = process.outputWriter(StandardCharsets.UTF_8);
        reader.start();
    }

    @Override
    synchronized CompletableFuture<String> send(String command) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        int number = nextCommand++;
        answers.put(number, answer);
        try {
            commands.write(number + " " + command + "\n");
            commands.flush();
        } catch (IOException failure) {
            answer.completeExceptionally(failure);
        }
        if (hasEnded) {
            failAnswers();
        }
        return answer;
    }

    private void readOutput() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                take(line);
            }
        } catch (IOException failure) {
            Load.log(failure);
        } finally {
            hasEnded = true;
            failAnswers();
        }
    }

    @SuppressWarnings("EnumOrdinal") // the child runs the same classes
    private void take(String line) {
        if (line.startsWith("#")) {
            ledger.record(Event.values()[line.charAt(1) - '0'], Integer.parseInt(line.substring(2)));
            return;
        }
        String[] fields = line.substring(1).split(" ", 2);
        CompletableFuture<String> answer = answers.remove(Integer.valueOf(fields[0]));
        if (line.startsWith("=")) {
            answer.complete(fields[1]);
        } else {
            answer.completeExceptionally(new IllegalStateException(fields[1]));
        }
    }

    private void failAnswers() {
        answers.values().forEach(answer -> answer.completeExceptionally(new IOException(name + " has ended")));
    }

    @Override
    boolean isRunning() {
        return process.isAlive();
    }

    /** Writes the stacks of the threads beside the log. */
    void dumpThreads() throws IOException, InterruptedException {
        if (process.isAlive()) {
            Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
            Process dump = new ProcessBuilder(jcmd.toString(), String.valueOf(process.pid()), "Thread.print", "-l")
                    .redirectErrorStream(true)
                    .redirectOutput(log.resolveSibling(name + ".threads").toFile())
                    .start();
            if (!dump.waitFor(1, TimeUnit.MINUTES)) {
                dump.destroyForcibly();
            }
        }
    }

    /** Kills the process, and waits until the ledger has all that it has printed. */
    @Override
    public void close() {
        process.toHandle().destroyForcibly(); // unlike the method of the process, this leaves its output open
        try {
            process.waitFor();
            reader.join();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }
}
