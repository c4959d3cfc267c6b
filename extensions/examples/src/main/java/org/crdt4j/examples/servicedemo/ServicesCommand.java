// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.io.InputStream;
import java.io.PrintStream;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.Termination;
import org.crdt4j.examples.shell.NodeOptions;

/** Runs {@code crdt demo services}: a checkout, rides and a feed on two nodes, side by side on one page. */
public final class ServicesCommand {

    /** The seed of the traffic, so that each visitor sees the same events. */
    static final long SEED = 1;

    private static final int PORT = 8290;

    private ServicesCommand() {}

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
        return Job.guarded("demo services [--port PORT] [--serve]", err, () -> {
            Options options = Options.parse(arguments, Set.of("--port"), Set.of(NodeOptions.SERVE));
            int port = NodeOptions.port(options, "--port").orElse(PORT);
            Traffic traffic = new Traffic(Recordings.bundled(), SEED);
            try (Termination end = Termination.expected();
                    TwoNodes nodes = new TwoNodes(InstantSource.system());
                    ServicesPage page = new ServicesPage(nodes, port);
                    Player player = new Player()) {
                player.start(nodes, traffic);
                out.println("A checkout, rides and a feed on two nodes. Open this page in a browser:");
                out.println("  " + page.url());
                out.println("The code to copy is in examples/src/main/java/org/crdt4j/examples/service.");
                NodeOptions.awaitEnd(options, end, in, out, err);
                return Job.DONE;
            }
        });
    }
}
