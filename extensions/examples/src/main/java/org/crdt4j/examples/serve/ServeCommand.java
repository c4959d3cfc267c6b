// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.Termination;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.examples.shell.NodeOptions;
import org.crdt4j.server.SocketServer;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.endpoint.YLimits;

/** Runs {@code crdt serve editors}: a {@link YServer} on a database, with webhooks and HTTP routes for the application. */
public final class ServeCommand {

    /** The options. */
    public static final String USAGE =
            "editors [--jdbc URL] [--port PORT] [--host HOST] [--origins LIST] [--access URL]"
                    + " [--secret-file FILE] [--first-content URL] [--changed URL] [--quiet SECONDS] [--longest-wait SECONDS]"
                    + " [--max-document SIZE] [--max-document-heap SIZE] [--max-awareness SIZE] [--max-per-socket COUNT] [--memory SIZE] [--keep-deleted]";

    private static final int PORT = 1234;

    /* Nothing is lost by ending early: a browser keeps each edit until it is stored. Docker kills after 10 seconds. */
    private static final Duration STOPPING = Duration.ofSeconds(5);

    private final int port;
    private final String host;
    private final String[] origins;
    private final Optional<AccessHook> access;
    private final Optional<Secret> secret;
    private final Optional<Webhook> firstContent;
    private final Optional<Webhook> changed;
    private final Duration quiet;
    private final Duration longestWait;
    private final YLimits limits;
    private final boolean isKeepingDeleted;

    /* Refuses bad options before the database is created. */
    private ServeCommand(Options options, Map<String, String> environment) throws UsageException {
        port = NodeOptions.port(options, "--port").orElse(PORT);
        host = options.find("--host").orElse("127.0.0.1");
        origins = origins(options);
        access = hook(options, List.of(origins));
        if (!isLoopback(host) && access.isEmpty()) {
            throw new UsageException("on " + host + " anybody could edit all documents: say who may with --access");
        }
        secret = Secret.find(options, environment);
        firstContent = webhook(options, Webhook.FIRST_CONTENT, secret);
        changed = webhook(options, Webhook.CHANGED, secret);
        quiet = Limits.seconds(options, "--quiet", Duration.ofSeconds(2));
        longestWait =
                Limits.seconds(options, "--longest-wait", Collections.max(List.of(quiet, Duration.ofSeconds(10))));
        if (longestWait.compareTo(quiet) < 0) {
            throw new UsageException("--longest-wait must be at least --quiet");
        }
        limits = Limits.of(options);
        isKeepingDeleted = options.has(Documents.KEEP_DELETED);
    }

    /** Serves until SIGTERM or Ctrl-C, and returns the exit code: 0 stopped, 1 the database or the port is unusable, 2 wrong usage. */
    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return run(arguments, System.getenv(), out, err);
    }

    static int run(List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
        return Job.guarded("serve " + USAGE, err, () -> {
            Options options = Documents.options(
                    arguments,
                    "--port",
                    "--host",
                    "--origins",
                    "--access",
                    Secret.FILE,
                    "--first-content",
                    "--changed",
                    "--quiet",
                    "--longest-wait",
                    Limits.DOCUMENT,
                    Limits.DOCUMENT_HEAP,
                    Limits.AWARENESS,
                    Limits.PER_SOCKET,
                    Limits.MEMORY);
            ServeCommand command = new ServeCommand(options, environment);
            try (Termination end = Termination.expectedWithin(STOPPING)) {
                return Documents.with(
                        options, "editors", (spaces, database) -> command.serve(spaces, database, end, out));
            }
        });
    }

    private int serve(Spaces spaces, String database, Termination end, PrintStream out) throws IOException {
        List<Webhook> webhooks =
                Stream.concat(firstContent.stream(), changed.stream()).toList();
        CompletableFuture<YServer> started = new CompletableFuture<>();
        BooleanSupplier hasFailedThread =
                () -> started.isDone() && started.join().threadFailure().isPresent();
        YServer.Builder builder = YServer.builder(spaces)
                .host(host)
                .port(port)
                .origins(origins)
                .limits(limits)
                .quietPeriod(quiet, longestWait)
                .routes(editors -> new Routes(spaces, editors, secret.orElse(null), webhooks, hasFailedThread));
        access.ifPresent(builder::access);
        firstContent.ifPresent(webhook -> builder.firstContent(webhook::askForContent));
        changed.ifPresent(webhook -> builder.onChanged(webhook::report));
        if (isKeepingDeleted) {
            builder.keepDeleted();
        }
        try (YServer server = start(builder)) {
            started.complete(server);
            out.println(
                    "Editors connect to ws://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + server.port());
            out.println("Their documents are kept by " + database + ". Press Ctrl-C or send SIGTERM to stop.");
            end.await();
            webhooks.forEach(Webhook::cancel);
            return Job.DONE;
        }
    }

    private static Optional<Webhook> webhook(Options options, String event, Optional<Secret> secret)
            throws UsageException {
        String option = "--" + event;
        Optional<String> url = options.find(option);
        if (url.isEmpty()) {
            return Optional.empty();
        }
        Secret signing = secret.orElseThrow(() -> new UsageException(
                option + " needs a secret to sign its requests: set " + Secret.VARIABLE + ", or give " + Secret.FILE));
        return Optional.of(new Webhook(event, ApplicationUrl.of(option, url.orElseThrow()), signing));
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
