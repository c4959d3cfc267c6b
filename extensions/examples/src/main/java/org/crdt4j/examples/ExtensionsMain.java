// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.crdt4j.examples.editor.EditorCommand;
import org.crdt4j.examples.offline.OfflineCommand;
import org.crdt4j.examples.serve.ExportCommand;
import org.crdt4j.examples.serve.ImportCommand;
import org.crdt4j.examples.serve.ServeCommand;
import org.crdt4j.examples.servicedemo.ServicesCommand;
import org.crdt4j.examples.warehouse.KafkaWarehouseCommand;
import org.crdt4j.examples.warehouse.SqlWarehouseCommand;

/** The {@code crdt} command line with the commands and demos that need an extension or a database. It passes all others to {@link Main}. */
public final class ExtensionsMain {

    private static final String DOCUMENTS = """
          --jdbc URL        the database of the server: jdbc:sqlite:FILE (default: editors.db) or jdbc:postgresql://HOST/DATABASE?user=...
          --keep-deleted    keep deleted content for good, like gc: false, for the snapshots of browsers
        """;

    private static final String SERVE = DOCUMENTS + """
          --port PORT       default: 1234
          --host HOST       address to listen on (default: 127.0.0.1); any other than loopback needs --access
          --origins LIST    pages that may connect in addition to those on localhost, such as https://app.example.com, with commas
          --access URL      ask your application who may open a document
          --secret-file FILE      has the secret that signs webhooks and opens the HTTP routes (default: the variable CRDT_SECRET)
          --first-content URL     ask your application for the content of a new document
          --changed URL           send your application each document that has changed and then been quiet
          --quiet SECONDS         how long it has to be quiet (default: 2)
          --longest-wait SECONDS  when a document that keeps changing is sent (default: 10)
          --max-document SIZE     up to which size editors can fill a document (default: 16M, at most 48M)
          --max-document-heap SIZE  the heap for one document with an update (default: a quarter of the maximum)
          --max-awareness SIZE    how much awareness a connection may keep in a document (default: 60000)
          --max-per-socket COUNT  how many documents Hocuspocus may open on one socket (default: 100)
          --memory SIZE           the heap for all open documents (default: a quarter of the maximum)
        It runs until SIGTERM or Ctrl-C. extensions/docs/yjs/serve.md has the requests and the answers.
        """;

    private static final String IMPORT = """
          --from URL|DIR    a database of Hocuspocus, as jdbc:sqlite:FILE or jdbc:postgresql://..., or a folder of updates
          --table NAME      the table or view with the columns name and data (default: documents)
        """ + DOCUMENTS + """
          --max-document SIZE, --max-document-heap SIZE  the limits of the server, to name documents that are too large to edit
        It can be repeated, also while the server runs. The exit code is 1 if a document is refused.
        """;

    private static final String EXPORT = """
          --to URL|DIR      a database for a table like that of Hocuspocus, as jdbc:sqlite:FILE or jdbc:postgresql://..., or an empty folder
          --table NAME      the table to create, with the columns name and data (default: documents)
          --jdbc URL        the database of the server: jdbc:sqlite:FILE (default: editors.db) or jdbc:postgresql://HOST/DATABASE?user=...
        The server may be running. The exit code is 1 if a document is refused.
        """;

    private static final Map<String, Command> COMMANDS = Map.of(
            "serve", new Command(ServeCommand.USAGE, SERVE, ServeCommand::run),
            "import", new Command(ImportCommand.USAGE, IMPORT, ImportCommand::run),
            "export", new Command(ExportCommand.USAGE, EXPORT, ExportCommand::run));

    static final Map<String, Main.Action> DEMOS = Map.of(
            "services", ServicesCommand::demo,
            "sql", SqlWarehouseCommand::demo,
            "kafka",
                    (options, out, err) ->
                            KafkaWarehouseCommand.demo(options, out, err), // loaded late: Kafka is not in the archive
            "offline", OfflineCommand::demo,
            "editor", EditorCommand::demo);

    private record Command(String usage, String help, Main.Action action) {}

    private ExtensionsMain() {}

    /**
     * Runs a command and exits with its code: 0 done, 1 failed, 2 wrong usage.
     *
     * @param arguments the command and its options
     */
    public static void main(String[] arguments) {
        Main.exitAfter(ExtensionsMain::run, arguments);
    }

    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        String name = arguments.isEmpty() ? "" : arguments.getFirst();
        List<String> options = arguments.stream().skip(1).toList();
        boolean wantsHelp = CommandHelp.isWanted(options);
        Command command = COMMANDS.get(name);
        if (command != null && wantsHelp) {
            out.println("usage: crdt " + name + " " + command.usage());
            out.println();
            out.print(command.help());
            return Main.EXIT_DONE;
        } else if (command != null) {
            return command.action().run(options, out, err);
        }
        Main.Action demo = name.equals("demo") && !options.isEmpty() ? DEMOS.get(options.getFirst()) : null;
        return demo == null || wantsHelp
                ? Main.run(arguments, out, err)
                : demo.run(options.subList(1, options.size()), out, err);
    }
}
