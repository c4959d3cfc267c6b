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

    private static final String FILES = """

        The input is UTF-8, or UTF-16 with a byte-order mark. Fields are separated by commas, semicolons or tabs; a first line such as
        sep=; and decimal commas are accepted. Titles and comments may stand above the header. Names of columns may have capitals and
        spaces, as in Stock Delta. Other columns are ignored. A bad or ambiguous value is refused with its line number.
        The tables are copied from sites/ only if all sites agree. Text that a spreadsheet would execute gets a leading apostrophe.
        Exit codes: 0 success; 1 the results differ, or a process failed; 2 wrong usage or an unusable file.
        """;

    private static final String WAREHOUSE = """
          --no-oversell     a region sells only units it has rights for, so no stock falls below zero
          --reservations    sales are reservations; a reservation that cannot be met gets a compensation

        ts is a date with an optional time, such as 2010-12-01T08:26:00, 01.12.2010 8:26 or 1 Dec 2010. A date like 01/12/2010 is
        read if another date in the file shows whether the day or the month comes first.
        stock_delta is in units, and negative for a sale. The opening stock is computed from the file. Tables:
          stock.csv         sku,stock_delta
          region_pn.csv     sku,region,p_units_in,n_units_out; region is the country of the customer
          oversell.csv      sku,opening_stock,final_stock,lowest_stock,correction_needed
        With --no-oversell, oversell.csv for the accepted sales, and:
          refusals.csv      sku,refused_sales,refused_units,transfers
        With --reservations:
          sales.csv         sku,opening_stock,final_stock,served,refused,compensated,compensated_units
          compensations.csv compensation,units
          refused.csv       sku,sale; sale is the number of the movement, which is never served later
        """;

    private static final String FEED = """

        References to posts that are not in the file are ignored. Tables:
          posts.csv         pos,post,epoch_s,author: every post once, by time, and by name within a second
          causal.csv        pos,post,epoch_s: always the earliest post whose refs have been listed
        """;

    private static final String PAYMENTS = """
          --generate SEED   generate the events as payments.csv instead of reading a file
          --cases N         number of payments to generate (default: 2000)

        event numbers the events of a case from 1, without gaps. action is submit (role checkout), or confirm or reject (roles risk,
        ledger and bank). Each submit begins a round, in which the first answer of a role counts. Table:
          status.csv        case,status,confirmations,rounds,times_paid; confirmations of the paid round, or else of the last
        """;

    private static final String RIDE = """

        epoch_s is in seconds since 1970; lat and lon are in degrees, such as 30.2691. Table:
          last.csv          vehicle,last_epoch_s,lat,lon: the newest position of each vehicle
        """;

    private static final String NODE = """
          --listen HOST:PORT       address to listen on (default: 127.0.0.1 and any free port)
          --seeds HOST:PORT,...    some nodes of the cluster to connect to first
          --cluster NAME           name of the cluster; nodes of other clusters are refused
          --secret-file FILE       file with a secret of at least 16 bytes, the same for all nodes; required beyond this machine
          --serve                  run until SIGTERM without reading input
        """;

    private static final Map<String, String> TEXTS = Map.ofEntries(
            Map.entry("demo", """
                  NAME              the example (default: warehouse):
                    warehouse       stock of a shop in four regions, on recorded orders
                    feed            posts in several groups, by time and in causal order
                    payments        confirmations of payments by several services
                    ride            positions of vehicles at three dispatch centres
                    services        a whole service with a checkout, rides and a feed, on two nodes and one page; takes the options
                                    of editor. The four above are replays; copy this one, from the package org.crdt4j.examples.service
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
                            + WAREHOUSE
                            + FILES),
            Map.entry(
                    "run feed",
                    RESULTS.formatted("group, post, author, epoch_s, refs (posts it replies to, as a|b)")
                            + FEED
                            + FILES),
            Map.entry(
                    "run payments",
                    RESULTS.formatted("case, event, epoch_ms, action, role, amount_cents") + PAYMENTS + FILES),
            Map.entry("run ride", RESULTS.formatted("vehicle, epoch_s, lat, lon, trip") + RIDE + FILES),
            Map.entry("conformance", """
                  DIR               directory with the .json files to run
                """),
            Map.entry("node", """
                  --name NAME              display name of the replica
                  --dir DIR                directory for the data; without it nothing is stored
                """ + NODE + """
                  --inspect PORT           serve a page about the cluster on this port, for this machine only
                Type help in the shell to list its commands. Control characters in names and values are shown as escapes.
                Input that is not a terminal is a script, which ends at its first error with exit code 1:
                  printf 'await-peers 1\\nawait stock 5\\nget tags\\n' | crdt node --name us --seeds 127.0.0.1:4711
                The node leaves the cluster when its input ends, or with --serve on SIGTERM or Ctrl-C (exit code 143 after SIGTERM).
                """),
            Map.entry("inspect", """
                  --port PORT              port of the page on this machine (default: 8274)
                  --name NAME              name of the page's replica in the cluster
                """ + NODE + """
                Without --seeds it shows a sample cluster of three replicas.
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
