// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.crdt4j.examples.inspect.InspectCommand;
import org.crdt4j.examples.maelstrom.MaelstromCommand;
import org.crdt4j.examples.shell.NodeCommand;

/** The {@code crdt} command line. */
public final class Main {

    static final int EXIT_DONE = 0;
    static final int EXIT_USAGE = 2;

    private static final String LOG_FORMAT = "java.util.logging.SimpleFormatter.format";

    private static final List<Command> COMMANDS = List.of(
            new Command(
                    "demo",
                    RunCommand.DEMO_OPTIONS,
                    RunCommand.named(RunCommand.DEMO_OPTIONS),
                    "an example on recorded data, with a report",
                    RunCommand::demo),
            new Command(
                    "run",
                    RunCommand.OPTIONS,
                    RunCommand.named(RunCommand.OPTIONS),
                    "an example on your own file",
                    RunCommand::run),
            new Command("conformance", "DIR", "run the JSON conformance cases of a directory", ConformanceCommand::run),
            new Command(
                    "node", "--name NAME [...]", NodeCommand.USAGE, "a durable replica with a shell", NodeCommand::run),
            new Command(
                    "inspect",
                    "[--seeds HOST:PORT] [...]",
                    InspectCommand.USAGE,
                    "a page about a cluster",
                    InspectCommand::run),
            ofExtensions("serve", "editors [...]", "a server for Yjs editors"),
            ofExtensions("import", "editors --from URL|DIR [...]", "bring in the documents of another Yjs server"),
            ofExtensions("export", "editors --to URL|DIR [...]", "write the documents for another Yjs server"),
            new Command("repair", "DIR", "recover the intact part of a damaged storage", RepairCommand::run),
            new Command("maelstrom", "WORKLOAD", "a node for the test workbench Maelstrom", MaelstromCommand::run),
            new Command("bench", "[--readme] [...]", "run the benchmarks; see crdt bench --help", Main::bench));

    private Main() {}

    /**
     * Runs a command and exits with its code: 0 done, 1 failed, 2 wrong usage.
     *
     * @param arguments the command and its options
     */
    public static void main(String[] arguments) {
        exitAfter(Main::run, arguments);
    }

    static void exitAfter(Action program, String[] arguments) {
        System.getProperties().putIfAbsent(LOG_FORMAT, "%1$tF %1$tT %4$s %5$s%6$s%n"); // one line instead of two
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(program.run(List.of(arguments), out, err));
    }

    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        if (arguments.isEmpty()) {
            printUsage(err);
            return EXIT_USAGE;
        }
        String name = arguments.get(0);
        if (CommandHelp.isWanted(List.of(name))) {
            printUsage(out);
            return EXIT_DONE;
        }
        for (Command command : COMMANDS) {
            if (command.name().equals(name)) {
                List<String> options = arguments.subList(1, arguments.size());
                if (CommandHelp.isWanted(options)) {
                    printHelp(command, options.get(0), out);
                    return EXIT_DONE;
                }
                return command.action().run(options, out, err);
            }
        }
        err.println("crdt: no command " + name);
        printUsage(err);
        return EXIT_USAGE;
    }

    /** Lists a command that only the archive of the extensions can run. */
    private static Command ofExtensions(String name, String options, String purpose) {
        return new Command(name, options, purpose, (_, _, err) -> needsExtensions(name, err));
    }

    static int needsExtensions(String command, PrintStream err) {
        err.println("crdt: " + command + " needs the extensions. Run it with the crdt script, or build"
                + " extensions/examples and run its crdt.jar");
        return EXIT_USAGE;
    }

    /** The benchmarks are in a separate archive, which the {@code crdt} script builds and starts. */
    private static int bench(List<String> options, PrintStream out, PrintStream err) {
        err.println("crdt: bench runs from the crdt script in a copy of the repository only");
        return EXIT_USAGE;
    }

    private static void printHelp(Command command, String example, PrintStream out) {
        Optional<String> usage = command.name().equals("run") ? RunCommand.usage(example) : Optional.empty();
        out.println("usage: crdt " + usage.orElse(command.name() + " " + command.usage()));
        out.println("  " + command.purpose());
        String details = CommandHelp.of(usage.isPresent() ? command.name() + " " + example : command.name());
        if (details != null) {
            out.println();
            out.print(details);
        }
    }

    private static void printUsage(PrintStream to) {
        to.println("usage: crdt COMMAND [OPTIONS]");
        to.println();
        for (Command command : COMMANDS) {
            to.printf("  %-42s %s%n", command.name() + " " + command.options(), command.purpose());
        }
        to.println();
        to.println("crdt COMMAND --help lists the options of a command.");
    }

    /**
     * An entry in the list of commands.
     *
     * @param name the name of the command
     * @param options its main options, for the list of commands
     * @param usage all its options
     * @param purpose what it does, in a few words
     * @param action runs it
     */
    private record Command(String name, String options, String usage, String purpose, Action action) {

        Command(String name, String options, String purpose, Action action) {
            this(name, options, options, purpose, action);
        }
    }

    /** The implementation of a command. */
    @FunctionalInterface
    interface Action {

        /**
         * Runs the command.
         *
         * @param options the arguments after the command's name
         * @param out receives the output
         * @param err receives error messages
         * @return the exit code: 0 done, 1 failed, 2 wrong usage
         */
        int run(List<String> options, PrintStream out, PrintStream err);
    }
}
