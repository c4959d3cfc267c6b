// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.crdt4j.examples.feed.FeedCommand;
import org.crdt4j.examples.payments.PaymentsCommand;
import org.crdt4j.examples.ride.RideCommand;
import org.crdt4j.examples.warehouse.WarehouseCommand;

/**
 * Runs the examples. {@code crdt run NAME --input FILE --out DIR} runs one on the user's own file, {@code crdt demo [NAME] [--out DIR]} on
 * the bundled data.
 */
final class RunCommand {

    static final String OPTIONS = "NAME --input FILE --out DIR";
    static final String DEMO_OPTIONS = "[NAME] [--out DIR]";

    /** The demos that only the archive of the extensions can run. */
    static final List<String> OF_EXTENSIONS = List.of("services", "sql", "kafka", "offline", "editor");

    private static final SortedMap<String, ExampleSystem> SYSTEMS = new TreeMap<>(Map.of(
            "feed", new ExampleSystem(FeedCommand.USAGE, FeedCommand::run, FeedCommand::demo),
            "payments", new ExampleSystem(PaymentsCommand.USAGE, PaymentsCommand::run, PaymentsCommand::demo),
            "ride", new ExampleSystem(RideCommand.USAGE, RideCommand::run, RideCommand::demo),
            "warehouse", new ExampleSystem(WarehouseCommand.RUN_USAGE, WarehouseCommand::run, WarehouseCommand::demo)));

    private record ExampleSystem(String usage, Main.Action run, Main.Action demo) {}

    private RunCommand() {}

    static int run(List<String> options, PrintStream out, PrintStream err) {
        ExampleSystem system = options.isEmpty() ? null : SYSTEMS.get(options.get(0));
        if (system == null) {
            return usage("run " + OPTIONS, err);
        }
        return system.run().run(options.subList(1, options.size()), out, err);
    }

    static int demo(List<String> options, PrintStream out, PrintStream err) {
        if (options.isEmpty() || options.get(0).startsWith("-")) {
            return WarehouseCommand.demo(options, out, err);
        }
        if (OF_EXTENSIONS.contains(options.get(0))) {
            return Main.needsExtensions("demo " + options.get(0), err);
        }
        ExampleSystem system = SYSTEMS.get(options.get(0));
        if (system == null) {
            return usage("demo " + DEMO_OPTIONS, err);
        }
        return system.demo().run(options.subList(1, options.size()), out, err);
    }

    /** Returns the usage of {@code run} for an example; empty if there is no example of that name. */
    static Optional<String> usage(String name) {
        return Optional.ofNullable(SYSTEMS.get(name)).map(ExampleSystem::usage);
    }

    /** Appends the names of the examples to a usage line. */
    static String named(String options) {
        return options + "; NAME is one of " + String.join(", ", SYSTEMS.keySet())
                + (options.contains(DEMO_OPTIONS) ? ", " + String.join(", ", OF_EXTENSIONS) : "");
    }

    private static int usage(String command, PrintStream err) {
        err.println("usage: crdt " + named(command));
        return Main.EXIT_USAGE;
    }
}
