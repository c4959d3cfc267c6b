// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.processes.messages.Setup;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.node.Main;
import org.crdt4j.processes.verdict.Author;
import org.crdt4j.processes.verdict.Ledger;
import org.crdt4j.processes.verdict.Period;

/** One virtual machine that runs {@link Main}. Thread-safe. */
public final class NodeProcess {
    private static final Path JDK_BIN = Path.of(System.getProperty("java.home"), "bin");

    private final Author author;
    private final Ledger ledger;
    private final EventLog log;
    private final Process process;
    private final PrintStream input;
    private final Thread reader = new Thread(this::readReports);
    private final CompletableFuture<Integer> port = new CompletableFuture<>();
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, CompletableFuture<Optional<String>>> unanswered = new ConcurrentHashMap<>();
    private volatile boolean isEnding;
    private volatile boolean hasEnded;

    NodeProcess(Author author, String classPath, List<String> arguments, Setup setup, Ledger ledger, EventLog log)
            throws IOException {
        this.author = author;
        this.ledger = ledger;
        this.log = log;
        List<String> command = new ArrayList<>(List.of(
                JDK_BIN.resolve("java").toString(),
                "-Xmx384m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-ea",
                "-Dcrdt4j.checkLocks=true",
                "-Djava.io.tmpdir=" + setup.folder(),
                "-cp",
                classPath,
                Main.class.getName()));
        command.addAll(arguments);
        command.addAll(setup.toArguments());
        process = new ProcessBuilder(command)
                .redirectError(setup.folder().resolve(author.name() + ".log").toFile())
                .start();
        input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        reader.setDaemon(true);
        reader.start();
    }

    private void readReports() {
        try (BufferedReader output = process.inputReader()) {
            output.lines().flatMap(line -> Report.parse(line).stream()).forEach(this::take);
        } catch (IOException | UncheckedIOException ended) {
            log.add(author.name(), ended);
        }
        if (!isEnding) {
            ledger.violated(
                    Promise.NO_SURPRISE, author.name() + " has ended by itself", Period.since(System.nanoTime()));
        }
        port.completeExceptionally(new IllegalStateException(author.name() + " has ended before it was ready"));
        hasEnded = true;
        unanswered.values().forEach(answer -> answer.complete(Optional.empty()));
    }

    private void take(Report report) {
        log.add(report.nanos(), author.name(), report.type() + " " + report.fields());
        switch (report.type()) {
            case READY -> port.complete(Integer.valueOf(report.field(0)));
            case ANSWER -> unanswered.remove(report.field(0)).complete(Optional.of(report.field(1)));
            case FAILURE -> unanswered.remove(report.field(0)).complete(Optional.empty());
            default -> ledger.add(author, report);
        }
    }

    /** Waits until the process takes commands, and returns the port of its endpoint. */
    int awaitReady() {
        Waits.until(author.name() + " is ready", port::isDone);
        return port.join();
    }

    /** Sends a command. Its result is empty if it has thrown, or if the process has ended. */
    public CompletableFuture<Optional<String>> send(Command command, Object... arguments) {
        String number = String.valueOf(numbers.incrementAndGet());
        CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
        unanswered.put(number, answer);
        String line = Stream.concat(Stream.of(number, command), Stream.of(arguments))
                .map(String::valueOf)
                .collect(Collectors.joining("\t"));
        log.add(author.name(), "is asked " + line);
        input.println(line);
        if (hasEnded) {
            answer.complete(Optional.empty());
        }
        return answer;
    }

    /** Sends a command whose result does not matter. */
    public void tell(Command command, Object... arguments) {
        var _ = send(command, arguments);
    }

    /** Sends a command, and waits for its result. A command may wait up to the limit itself, so this waits twice as long. */
    public Optional<String> call(Command command, Object... arguments) {
        CompletableFuture<Optional<String>> answer = send(command, arguments);
        if (!Waits.within(Waits.LIMIT.multipliedBy(2), answer::isDone)) {
            throw new AssertionError("gave up waiting until " + author.name() + " answers " + command);
        }
        return answer.join();
    }

    /** Waits until no command is under way. */
    public void awaitAnswers() {
        Waits.until(author.name() + " has answered all commands", unanswered::isEmpty);
    }

    /** Repeats a command until it succeeds. */
    public String callUntilDone(Command command, Object... arguments) {
        AtomicReference<Optional<String>> result = new AtomicReference<>();
        Waits.until(author.name() + " succeeds in " + command, () -> {
            result.set(call(command, arguments));
            return result.get().isPresent();
        });
        return result.get().orElseThrow();
    }

    /** Stops all threads of the process, as a long collection of garbage or a suspended machine does. */
    public void suspend() throws IOException, InterruptedException {
        signal("STOP");
    }

    public void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                .start()
                .waitFor();
    }

    public void kill() throws InterruptedException {
        end(Ledger.Ending.KILLED);
    }

    /** Lets the process close its spaces, and kills it as soon as that has returned. Even a failed close has reported all losses. */
    public void closeAndKill() throws InterruptedException {
        killWhenClosed(send(Command.CLOSE));
    }

    /** Lets the process begin to close its spaces after a delay. {@link #killWhenClosed} takes the result. */
    public CompletableFuture<?> closeAfter(long millis) {
        return new CompletableFuture<Command>()
                .completeOnTimeout(Command.CLOSE, millis, TimeUnit.MILLISECONDS)
                .thenCompose(this::send);
    }

    public void killWhenClosed(CompletableFuture<?> closed) throws InterruptedException {
        if (!Waits.within(Waits.LIMIT.multipliedBy(2), closed::isDone)) {
            throw new AssertionError("gave up waiting until " + author.name() + " has closed");
        }
        end(Ledger.Ending.CLOSED);
    }

    /** Kills the process after the verdict no longer depends on it. */
    void destroy() {
        isEnding = true;
        process.toHandle().destroyForcibly(); // unlike the method of the process, this leaves its last output readable
    }

    private void end(Ledger.Ending ending) throws InterruptedException {
        destroy();
        process.waitFor();
        reader.join();
        ledger.ended(author, ending);
        log.add(author.name(), ending);
    }

    /** Returns the stacks of all threads, with the locks that they hold. */
    String threads(Path folder) throws IOException, InterruptedException {
        resume();
        Path file = folder.resolve(author.name() + ".threads");
        Process jcmd = new ProcessBuilder(
                        JDK_BIN.resolve("jcmd").toString(), String.valueOf(process.pid()), "Thread.print", "-l")
                .redirectErrorStream(true)
                .redirectOutput(file.toFile())
                .start();
        if (!jcmd.waitFor(30, TimeUnit.SECONDS)) {
            jcmd.destroyForcibly();
        }
        return "The threads of " + author.name() + ": " + Files.readString(file);
    }

    @Override
    public String toString() {
        return author.name();
    }
}
