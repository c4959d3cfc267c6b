// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.examples.console.Cause;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.Termination;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.storage.StorageReport;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.replica.Replica;

/** The options for opening a replica and its node. */
public final class NodeOptions {

    /** The options of the node. */
    public static final String USAGE =
            "[--listen HOST:PORT] [--seeds HOST:PORT,...] [--cluster NAME] [--secret-file FILE]";

    /** The flag of a command that runs until SIGTERM without reading input. */
    public static final String SERVE = "--serve";

    /** The message when the input is closed from the beginning, as in a service. */
    public static final String NO_INPUT =
            "crdt: stopped, since the input was empty; use " + SERVE + " to run until SIGTERM";

    private static final int HIGHEST_PORT = 65_535;

    private NodeOptions() {}

    /**
     * Returns the names of the node's options together with others.
     *
     * @return all names
     */
    public static Set<String> names(String... others) {
        Set<String> names = new TreeSet<>(Set.of("--listen", "--seeds", "--cluster", "--secret-file"));
        names.addAll(Arrays.asList(others));
        return names;
    }

    /**
     * Returns the port that an option sets.
     *
     * @param option its name
     * @return the port, empty without that option
     * @throws UsageException if it is not a port number
     */
    public static OptionalInt port(Options options, String option) throws UsageException {
        Optional<String> text = options.find(option);
        if (text.isEmpty()) {
            return OptionalInt.empty();
        }
        try {
            int port = Integer.parseInt(text.get());
            if (port >= 0 && port <= HIGHEST_PORT) {
                return OptionalInt.of(port);
            }
        } catch (NumberFormatException e) {
            throw new UsageException(option + ": not a port: " + text.get());
        }
        throw new UsageException(option + ": not a port: " + text.get());
    }

    /**
     * Opens a replica.
     *
     * @param options with {@code --name}, and {@code --dir} for a durable replica
     * @param err receives warnings about the directory
     * @throws UsageException if an option is invalid
     */
    public static Replica replica(Options options, PrintStream err) throws UsageException {
        var builder = Replica.builder(options.get("--name"));
        Optional<String> directory = options.find("--dir");
        if (directory.isPresent()) {
            DurableStorage storage = DurableStorage.open(Job.directory(directory.get()));
            report(storage.report(), directory.get(), err);
            builder.storage(storage);
        }
        return builder.open();
    }

    private static void report(StorageReport report, String directory, PrintStream err) {
        report.damagedTail()
                .ifPresent(tail -> err.println("crdt: " + tail.file() + " is damaged from byte " + tail.offset()
                        + " on (" + tail.reason() + "); the records there are lost unless a peer has them"));
        if (report.copied()) {
            err.println("crdt: " + directory + " is a copy; the replica keeps its data and takes a new identity");
        }
    }

    /**
     * Starts a node.
     *
     * @param options with {@link #USAGE}
     * @param replica the replica to synchronise
     * @throws UsageException if an option is invalid
     * @throws IOException if the secret cannot be read
     */
    public static GossipNode node(Options options, Replica replica) throws UsageException, IOException {
        GossipNode.Builder builder = GossipNode.builder(replica);
        PeerAddress listen =
                address(options, "--listen", options.find("--listen").orElse("127.0.0.1:0"));
        builder.listen(listen.host(), listen.port());
        if (options.find("--seeds").isPresent()) {
            List<String> seeds = Arrays.stream(options.get("--seeds").split(","))
                    .map(String::strip)
                    .toList();
            for (String seed : seeds) {
                address(options, "--seeds", seed);
            }
            builder.seeds(seeds);
        }
        options.find("--cluster").ifPresent(builder::cluster);
        Optional<String> secret = options.find("--secret-file");
        if (secret.isPresent()) {
            builder.secret(secret(Path.of(secret.get())));
        }
        return builder.start();
    }

    private static PeerAddress address(Options options, String option, String text) throws UsageException {
        try {
            PeerAddress address = PeerAddress.parse(text);
            if (options.find("--secret-file").isEmpty() && isElsewhere(address)) {
                throw new UsageException(
                        option + ": " + text + " is not on this machine, so all nodes need the same --secret-file");
            }
            return address;
        } catch (IllegalArgumentException e) {
            throw new UsageException(option + ": " + e.getMessage());
        }
    }

    /** Says how to stop a demo, and waits: for a signal, and without {@link #SERVE} also for the end of the input. */
    public static void awaitEnd(Options options, Termination end, InputStream in, PrintStream out, PrintStream err)
            throws IOException {
        if (options.has(SERVE)) {
            out.println("Press Ctrl-C or send SIGTERM to stop.");
            end.await();
        } else {
            out.println("Press Ctrl-D or Ctrl-C to stop.");
            if (end.awaitOrEndOf(in).equals(OptionalLong.of(0))) {
                err.println(NO_INPUT);
            }
        }
    }

    private static boolean isElsewhere(PeerAddress address) throws UsageException {
        try {
            return !InetAddress.getByName(address.host()).isLoopbackAddress();
        } catch (UnknownHostException e) {
            throw new UsageException("the host " + address.host() + " cannot be found");
        }
    }

    private static byte[] secret(Path file) throws UsageException {
        try {
            return Files.readString(file).strip().getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            throw new UsageException("--secret-file: " + file + " is not text; create one with: openssl rand -hex 32");
        } catch (IOException e) {
            throw new UsageException("--secret-file cannot be read: " + Cause.of(e));
        }
    }
}
