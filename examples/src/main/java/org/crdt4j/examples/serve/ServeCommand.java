// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.Termination;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.examples.shell.NodeOptions;
import org.crdt4j.server.SocketServer;
import org.crdt4j.server.YServer;

/** Runs {@code crdt serve editors}: a {@link YServer} on a database. */
public final class ServeCommand {

    /** The options. */
    public static final String USAGE =
            "editors [--jdbc URL] [--port PORT] [--host HOST] [--origins LIST] [--access URL] [--keep-deleted]";

    private static final int PORT = 1234;

    private ServeCommand() {}

    /** Serves until SIGTERM or Ctrl-C, and returns the exit code: 0 stopped, 1 the database or the port is unusable, 2 wrong usage. */
    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return Job.guarded("serve " + USAGE, err, () -> {
            Options options = Documents.options(arguments, "--port", "--host", "--origins", "--access");
            int port = NodeOptions.port(options, "--port").orElse(PORT);
            String host = options.find("--host").orElse("127.0.0.1");
            String[] origins = origins(options);
            Optional<AccessHook> hook = hook(options, List.of(origins));
            if (!isLoopback(host) && hook.isEmpty()) {
                throw new UsageException("on " + host + " anybody could edit all documents: say who may with --access");
            }
            try (Termination end = Termination.expected()) {
                return Documents.with(options, "editors", (spaces, database) -> {
                    YServer.Builder builder =
                            YServer.builder(spaces).host(host).port(port).origins(origins);
                    hook.ifPresent(builder::access);
                    if (options.has(Documents.KEEP_DELETED)) {
                        builder.keepDeleted();
                    }
                    try (YServer server = start(builder)) {
                        String address = (host.contains(":") ? "[" + host + "]" : host) + ":" + server.port();
                        out.println("Editors connect to ws://" + address);
                        out.println(
                                "Their documents are kept by " + database + ". Press Ctrl-C or send SIGTERM to stop.");
                        end.await();
                        return Job.DONE;
                    }
                });
            }
        });
    }

    private static String[] origins(Options options) throws UsageException {
        String[] origins = options.find("--origins").stream()
                .flatMap(list -> Arrays.stream(list.split(",")))
                .map(String::strip)
                .toArray(String[]::new);
        try {
            SocketServer.builder().origins(origins); // refuses them before the database is created
            return origins;
        } catch (IllegalArgumentException invalid) {
            throw new UsageException("--origins: " + invalid.getMessage());
        }
    }

    /* If every page may connect, a cookie does not show that its user wants to. */
    private static Optional<AccessHook> hook(Options options, List<String> origins) throws UsageException {
        Optional<String> url = options.find("--access");
        return url.isEmpty() ? Optional.empty() : Optional.of(AccessHook.at(url.get(), !origins.contains("*")));
    }

    private static boolean isLoopback(String host) throws UsageException {
        try {
            return !host.isEmpty() && InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            throw new UsageException("--host: " + host + " is unknown");
        }
    }

    private static YServer start(YServer.Builder builder) throws IOException {
        try {
            return builder.start();
        } catch (UncheckedIOException failure) {
            throw new IOException(failure.getMessage() + "; choose another with --port or --host", failure);
        }
    }
}
