// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples;

import java.util.List;
import java.util.Map;
import org.crdt4j.examples.maelstrom.MaelstromCommand;
import org.jspecify.annotations.Nullable;

/** The text that {@code crdt COMMAND --help} prints after the usage line: options, examples and workloads. */
final class CommandHelp {

    private static final List<String> WORDS = List.of("help", "--help", "-h");

    private static final String RESULTS = """
          --input FILE      a CSV file, plain or gzipped, with a header line and at least these columns:
                            %s
          --out DIR         directory for the results: the tables, report.html, and the files of each site in sites/
        """;

    private static final String NODE = """
          --listen HOST:PORT       address to listen on (default: 127.0.0.1 and any free port)
          --seeds HOST:PORT,...    some nodes of the cluster to connect to first
          --cluster NAME           name of the cluster; nodes of other clusters are refused
          --secret-file FILE       file with a secret of at least 16 bytes, the same for all nodes; required beyond this machine
          --serve                  run until SIGTERM without reading input
        """;

    private static final String DOCUMENTS = """
          --jdbc URL        the database of the server: jdbc:sqlite:FILE (default: editors.db) or jdbc:postgresql://HOST/DATABASE?user=...
          --keep-deleted    keep deleted content for good, like gc: false, for the snapshots of browsers
        """;

    private static final Map<String, String> TEXTS = Map.ofEntries(
            Map.entry("demo", """
                  NAME              the example (default: warehouse):
                    warehouse       stock of a shop in four regions, on recorded orders
                    feed            posts in several groups, by time and in causal order
                    payments        confirmations of payments by several services
                    ride            positions of vehicles at three dispatch centres
                    editor          one text in several browser windows; takes --port PORT and --serve, and no --out
                    offline         shopping lists on two devices and a server, on one page; takes the options of editor
                    sql             the warehouse in spaces on SQLite; --jdbc URL takes your PostgreSQL, and leaves its tables there
                    kafka           the warehouse over a broker of Apache Kafka, which it starts; --bootstrap HOST:PORT takes one of yours,
                                    and --measure speed or --measure size measures instead
                  --out DIR         where the results go; out/demo or out/demo-NAME unless given
                """),
            Map.entry("run", """
                  NAME              the example: warehouse, feed, payments or ride; crdt run NAME --help names its columns
                  --input FILE      a CSV file, plain or gzipped
                  --out DIR         directory for the results
                """),
            Map.entry(
                    "run warehouse",
                    RESULTS.formatted("sku, region (country of the customer), stock_delta, ts (2010-12-01T08:26:00)")
                            + """
                              --no-oversell     a region sells only units it has rights for, so no stock falls below zero
                              --reservations    sales are reservations; a reservation that cannot be met gets a compensation
                            """),
            Map.entry(
                    "run feed", RESULTS.formatted("group, post, author, epoch_s, refs (posts it replies to, as a|b)")),
            Map.entry("run payments", RESULTS.formatted("case, event, epoch_ms, action, role, amount_cents") + """
                  --generate SEED   generate the events instead of reading a file
                  --cases N         number of payments to generate (default: 2000)
                """),
            Map.entry("run ride", RESULTS.formatted("vehicle, epoch_s, lat, lon, trip")),
            Map.entry("conformance", """
                  DIR               directory with the .json files to run
                """),
            Map.entry("node", """
                  --name NAME              display name of the replica
                  --dir DIR                directory for the data; without it nothing is stored
                """ + NODE + """
                  --inspect PORT           serve a page about the cluster on this port, for this machine only
                Type help in the shell to list its commands.
                """),
            Map.entry("inspect", """
                  --port PORT              port of the page on this machine (default: 8274)
                  --name NAME              name of the page's replica in the cluster
                """ + NODE + """
                Without --seeds it shows a sample cluster of three replicas.
                """),
            Map.entry("serve", DOCUMENTS + """
                  --port PORT       default: 1234
                  --host HOST       address to listen on (default: 127.0.0.1); any other than loopback needs --access
                  --origins LIST    pages that may connect besides those on localhost, such as https://app.example.com, with commas
                  --access URL      ask your application who may open a document; docs/integrations/yjs.md has the request and the answer
                It runs until SIGTERM or Ctrl-C.
                """),
            Map.entry("import", """
                  --from URL|DIR    a database of Hocuspocus, as jdbc:sqlite:FILE or jdbc:postgresql://..., or a folder of updates
                  --table NAME      the table or view with the columns name and data (default: documents)
                """ + DOCUMENTS + """
                It can be repeated, also while the server runs. The exit code is 1 if a document is refused.
                """),
            Map.entry("repair", """
                  DIR               data directory of a node (--dir) or of DurableStorage; stop the node first
                """),
            Map.entry("maelstrom", "  WORKLOAD          one of " + MaelstromCommand.workloads() + "\n"));

    private CommandHelp() {}

    /** Whether the arguments ask for help. Among options only the forms with dashes count, since "help" may be a value. */
    static boolean isWanted(List<String> words) {
        return words.equals(List.of(WORDS.get(0))) || words.stream().anyMatch(WORDS.subList(1, WORDS.size())::contains);
    }

    /** Returns the help text of a command, or of one of its examples; null if there is none. */
    static @Nullable String of(String command) {
        return TEXTS.get(command);
    }
}
