// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.crdt4j.error.CrdtException;
import org.crdt4j.examples.console.Cause;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.Progress;
import org.crdt4j.examples.console.Termination;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.inspector.Inspector;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

/** Runs {@code crdt node}: a durable replica, a gossip node, and a shell for users and scripts. */
public final class NodeCommand {

    /** The options of the command. */
    public static final String USAGE = "--name NAME [--dir DIR] " + NodeOptions.USAGE + " [--inspect PORT] [--serve]";

    private static final Set<String> OPTIONS = NodeOptions.names("--name", "--dir", "--inspect");

    private NodeCommand() {}

    /**
     * Runs a node until its input ends, or with {@code --serve} until SIGTERM or Ctrl-C. A terminal gets completion, history and help;
     * other input is a script, which ends at its first error.
     *
     * @param arguments the options
     * @param out receives the output of commands
     * @param err receives error messages, one line each
     * @return the exit code: 0 the input has ended, 1 a command of a script or the node failed, 2 wrong usage
     */
    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return run(arguments, System.in, Progress.isTerminal(), out, err);
    }

    static int run(List<String> arguments, InputStream in, boolean terminal, PrintStream out, PrintStream err) {
        return Job.guarded("node " + USAGE, err, () -> {
            Options options = Options.parse(arguments, OPTIONS, Set.of(NodeOptions.SERVE));
            var lines = new AtomicReference<Consumer<String>>(out::println);
            if (!options.has(NodeOptions.SERVE)) {
                return run(
                        options, lines, err, shell -> terminal ? Prompt.run(shell, lines, err) : obey(shell, in, err));
            }
            try (Termination end = Termination.expected()) {
                return run(options, lines, err, _ -> {
                    end.await();
                    return Job.DONE;
                });
            }
        });
    }

    /** Uses a running node, which leaves its cluster afterwards. */
    @FunctionalInterface
    private interface Use {
        int run(Shell shell) throws IOException;
    }

    private static int run(Options options, AtomicReference<Consumer<String>> lines, PrintStream err, Use use)
            throws IOException, UsageException {
        OptionalInt port = NodeOptions.port(options, "--inspect");
        try (Replica replica = NodeOptions.replica(options, err);
                GossipNode node = NodeOptions.node(options, replica);
                Inspector inspector = Inspector.attach(node);
                var shell = new Shell(replica, node, line -> lines.get().accept(line))) {
            err.println("crdt: " + replica.name() + " listens on " + node.address());
            if (port.isPresent()) {
                err.println("crdt: open " + inspector.listen(port.getAsInt()).url() + " in a browser");
            }
            int exitCode = use.run(shell);
            node.leave();
            return exitCode;
        } catch (CrdtException | IllegalStateException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        } catch (UncheckedIOException e) {
            throw new IOException(Cause.of(e), e);
        }
    }

    private static int obey(Shell shell, InputStream in, PrintStream err) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        int number = 0;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            number++;
            try {
                if (!shell.execute(line)) {
                    break;
                }
            } catch (ShellException e) {
                err.println("crdt: line " + number + ": " + e.getMessage());
                return Job.FAILED;
            }
        }
        if (number == 0) {
            err.println(NodeOptions.NO_INPUT);
        }
        return Job.DONE;
    }
}
