// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shell;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.crdt4j.examples.console.Job;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Reads the commands of a shell from a terminal, with completion and history. */
final class Prompt {

    private Prompt() {}

    /**
     * Executes commands until {@code quit} or Ctrl-D. Watched changes and the log appear above the line that is being typed.
     *
     * @param lines where the shell prints, which becomes the terminal
     */
    static int run(Shell shell, AtomicReference<Consumer<String>> lines, PrintStream err) throws IOException {
        try (Terminal terminal = TerminalBuilder.builder().build()) {
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .completer((_, parsed, candidates) -> shell.candidates(
                                    parsed.words().subList(0, parsed.wordIndex()))
                            .forEach(word -> candidates.add(new Candidate(word))))
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true) // exclamation marks are stored as typed
                    .build();
            Thread executing = Thread.currentThread();
            // While the reader waits for a line, it handles Ctrl-C itself.
            terminal.handle(Terminal.Signal.INT, _ -> executing.interrupt());
            Consumer<String> output = lines.getAndSet(reader::printAbove);
            List<Handler> handlers = logTo(List.of(new LogAbove(reader)));
            try {
                boolean goesOn = true;
                while (goesOn) {
                    goesOn = executeNext(shell, reader, err);
                }
            } finally {
                logTo(handlers);
                lines.set(output);
            }
            return Job.DONE;
        }
    }

    /* A paste can have several commands. As in a script, the first error ends them. */
    private static boolean executeNext(Shell shell, LineReader reader, PrintStream err) {
        try {
            for (String line : reader.readLine("crdt> ").lines().toList()) {
                if (!shell.execute(line)) {
                    return false;
                }
            }
            return true;
        } catch (ShellException e) {
            err.println(Thread.currentThread().isInterrupted() ? "" : e.getMessage());
            return true;
        } catch (UserInterruptException _) {
            return true; // the line is discarded
        } catch (EndOfFileException _) {
            return false;
        } finally {
            Thread.interrupted(); // Ctrl-C concerns only this command
        }
    }

    /* Returns the handlers that it has replaced. */
    private static List<Handler> logTo(List<Handler> handlers) {
        Logger root = Logger.getLogger("");
        List<Handler> replaced = List.of(root.getHandlers());
        handlers.forEach(root::addHandler);
        replaced.forEach(root::removeHandler);
        return replaced;
    }

    private static final class LogAbove extends Handler {

        private final LineReader reader;

        LogAbove(LineReader reader) {
            this.reader = reader;
            setFormatter(new SimpleFormatter());
        }

        @Override
        public void publish(LogRecord record) {
            reader.printAbove(getFormatter().format(record));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
