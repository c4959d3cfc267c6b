// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.offline;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.Termination;
import org.crdt4j.examples.shell.NodeOptions;

/** Runs {@code crdt demo offline}: a server and two clients with shopping lists, side by side on one page. */
public final class OfflineCommand {

    private static final int PORT = 8280;

    private OfflineCommand() {}

    /**
     * Serves the page until the input ends, or with {@code --serve} until SIGTERM or Ctrl-C.
     *
     * @param arguments the options
     * @param out receives the address of the page
     * @param err receives error messages
     * @return the exit code: 0 the input has ended, 1 the page could not be served, 2 wrong usage
     */
    public static int demo(List<String> arguments, PrintStream out, PrintStream err) {
        return demo(arguments, System.in, out, err);
    }

    static int demo(List<String> arguments, InputStream in, PrintStream out, PrintStream err) {
        return Job.guarded("demo offline [--port PORT] [--serve]", err, () -> {
            Options options = Options.parse(arguments, Set.of("--port"), Set.of(NodeOptions.SERVE));
            int port = NodeOptions.port(options, "--port").orElse(PORT);
            try (Termination end = Termination.expected();
                    Family family = new Family();
                    FamilyPage page = new FamilyPage(family, port)) {
                out.println("A server and two devices with shopping lists. Open this page in a browser:");
                out.println("  " + page.url());
                NodeOptions.awaitEnd(options, end, in, out, err);
                return Job.DONE;
            }
        });
    }
}
