// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.crdt4j.examples.editor.EditorCommand;
import org.crdt4j.examples.feed.FeedCommand;
import org.crdt4j.examples.offline.OfflineCommand;
import org.crdt4j.examples.payments.PaymentsCommand;
import org.crdt4j.examples.ride.RideCommand;
import org.crdt4j.examples.servicedemo.ServicesCommand;
import org.crdt4j.examples.warehouse.KafkaWarehouseCommand;
import org.crdt4j.examples.warehouse.SqlWarehouseCommand;
import org.crdt4j.examples.warehouse.WarehouseCommand;

/**
 * Runs the examples. {@code crdt run NAME --input FILE --out DIR} runs one on the user's own file, {@code crdt demo [NAME] [--out DIR]} on
 * the bundled data; {@code crdt demo editor} serves a text to several browser windows.
 */
final class RunCommand {

    static final String OPTIONS = "NAME --input FILE --out DIR";
    static final String DEMO_OPTIONS = "[NAME] [--out DIR]";

    /** The example without recorded data: users type into it. */
    private static final String EDITOR = "editor";

    /** A server and two clients on one page. */
    private static final String OFFLINE = "offline";

    /** The service to copy, on two nodes. */
    private static final String SERVICES = "services";

    /** The warehouse with its books on Kafka. */
    private static final String KAFKA = "kafka";

    /** The warehouse with its books in a database. */
    private static final String SQL = "sql";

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
        if (options.get(0).equals(EDITOR)) {
            return EditorCommand.demo(options.subList(1, options.size()), out, err);
        }
        if (options.get(0).equals(OFFLINE)) {
            return OfflineCommand.demo(options.subList(1, options.size()), out, err);
        }
        if (options.get(0).equals(SERVICES)) {
            return ServicesCommand.demo(options.subList(1, options.size()), out, err);
        }
        if (options.get(0).equals(KAFKA)) {
            return KafkaWarehouseCommand.demo(options.subList(1, options.size()), out, err);
        }
        if (options.get(0).equals(SQL)) {
            return SqlWarehouseCommand.demo(options.subList(1, options.size()), out, err);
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
                + (options.contains(DEMO_OPTIONS)
                        ? ", " + String.join(", ", SERVICES, SQL, KAFKA, OFFLINE) + ", or " + EDITOR
                        : "");
    }

    private static int usage(String command, PrintStream err) {
        err.println("usage: crdt " + named(command));
        return Main.EXIT_USAGE;
    }
}
