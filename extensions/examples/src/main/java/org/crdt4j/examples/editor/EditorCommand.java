// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.Termination;
import org.crdt4j.examples.shell.NodeOptions;

/** Runs {@code crdt demo editor}: three nodes, each with two pages, that edit the same text and the same rich text. */
public final class EditorCommand {

    private static final int PORT = 8275;

    private EditorCommand() {}

    /**
     * Serves the pages until the input ends, or with {@code --serve} until SIGTERM or Ctrl-C.
     *
     * @param arguments the options
     * @param out receives the addresses of the pages
     * @param err receives error messages
     * @return the exit code: 0 the input has ended, 1 the pages could not be served, 2 wrong usage
     */
    public static int demo(List<String> arguments, PrintStream out, PrintStream err) {
        return demo(arguments, System.in, out, err);
    }

    static int demo(List<String> arguments, InputStream in, PrintStream out, PrintStream err) {
        return Job.guarded("demo editor [--port PORT] [--serve]", err, () -> {
            Options options = Options.parse(arguments, Set.of("--port"), Set.of(NodeOptions.SERVE));
            int port = NodeOptions.port(options, "--port").orElse(PORT);
            try (Termination end = Termination.expected();
                    Editors editors = Editors.start(port)) {
                out.println("One text, three nodes. Open each in a browser window, and type in all of them:");
                editors.urls().forEach(url -> out.println("  " + url));
                out.println("A page with headings and lists, for the editor ProseMirror:");
                editors.urls().forEach(url -> out.println("  " + url + "page.html"));
                NodeOptions.awaitEnd(options, end, in, out, err);
                return Job.DONE;
            }
        });
    }
}
