// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.MemberStatus;
import org.crdt4j.net.node.PeerStatus;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/**
 * A node in a process of its own, which answers each line of its input with one line, and ends with that input. It uses only the API of
 * 0.8.0, and the default timers. Its arguments are {@code key=value}:
 *
 * <ul>
 *   <li>{@code name}, and {@code run}, which tells the processes of one host apart
 *   <li>{@code seeds}, separated by commas
 *   <li>{@code listen}: a host, by default 0.0.0.0; empty to leave the call out
 *   <li>{@code storage}: a directory
 *   <li>{@code joinOnly}, with any value
 * </ul>
 */
final class NodeProgram {
    /** Each host has its own ports, so this one is always free. */
    static final int PORT = 7400;

    /** Begins a line that is no answer, but names an entry that peers have confirmed. */
    static final String CONFIRMED = "confirmed ";

    /** The variable of the environment that has the secret. */
    static final String SECRET = "SHOP_SECRET";

    private static final int MOST_WRITES = 2000;

    enum Command {
        HAS_DATA,
        PEERS,
        DEAD,
        ENTRIES,
        COUNT,
        BYTES_IN,
        DUPLICATE_LINKS,
        /** Adds so many values of 1,000 random letters. */
        FILL,
        /** Begins to write four times a second, each time waiting for so many peers. */
        WRITE,
        STOP_WRITING,
        LEAVE
    }

    private final Replica replica;
    private final GossipNode node;
    private final String prefix;
    private final CountDownLatch stop = new CountDownLatch(1);
    private Thread writer = new Thread(() -> {});

    private NodeProgram(Map<String, String> settings) {
        prefix = settings.get("name") + "-" + settings.get("run") + "-";
        ReplicaBuilder data = Replica.builder(settings.get("name"));
        if (settings.containsKey("storage")) {
            data.storage(DurableStorage.open(Path.of(settings.get("storage"))));
        }
        replica = data.open();
        GossipNode.Builder builder =
                GossipNode.builder(replica).secret(System.getenv(SECRET).getBytes(UTF_8));
        String listen = settings.getOrDefault("listen", "0.0.0.0");
        if (!listen.isEmpty()) {
            builder.listen(listen, PORT);
        }
        if (settings.containsKey("seeds")) {
            builder.seeds(settings.get("seeds").split(",", -1));
        }
        if (settings.containsKey("joinOnly")) {
            builder.joinOnly();
        }
        node = builder.start();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Map<String, String> settings = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        NodeProgram program = new NodeProgram(settings);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", 2);
            System.out.println(program.answer(Command.valueOf(words[0]), Integer.parseInt(words[1])));
        }
    }

    private Object answer(Command command, int argument) throws InterruptedException {
        return switch (command) {
            case HAS_DATA -> node.hasData();
            case PEERS -> joined(node.peers().stream().map(PeerStatus::name));
            case DEAD ->
                joined(node.members().stream()
                        .filter(member -> member.state() == MemberState.DEAD)
                        .map(MemberStatus::name));
            case ENTRIES -> joined(replica.<String>set("entries").value().stream());
            case COUNT -> replica.counter("count").value();
            case BYTES_IN -> node.stats().bytesIn();
            case DUPLICATE_LINKS -> node.stats().rejects(RejectReason.DUPLICATE_LINK);
            case FILL -> fill(argument);
            case WRITE -> {
                writer = new Thread(() -> write(argument));
                writer.setDaemon(true);
                writer.start();
                yield "";
            }
            case STOP_WRITING -> {
                stop.countDown();
                writer.join();
                yield "";
            }
            case LEAVE -> {
                node.leave();
                yield node.unconfirmedAtClose();
            }
        };
    }

    private static String joined(Stream<String> words) {
        return words.collect(Collectors.joining(" "));
    }

    private int fill(int count) {
        Random random = new Random(1);
        byte[] bytes = new byte[750];
        for (int index = 0; index < count; index++) {
            random.nextBytes(bytes);
            replica.<String>set("filling").add(Base64.getEncoder().encodeToString(bytes));
        }
        return count;
    }

    private void write(int peers) {
        try {
            for (int number = 0; number < MOST_WRITES && !stop.await(250, TimeUnit.MILLISECONDS); number++) {
                String entry = prefix + number;
                replica.update(tx -> {
                    tx.<String>set("entries").add(entry);
                    tx.counter("count").increment();
                });
                if (isConfirmed(peers)) {
                    System.out.println(CONFIRMED + entry);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isConfirmed(int peers) throws InterruptedException {
        try {
            node.confirm(peers, Duration.ofSeconds(3)).get();
            return true;
        } catch (ExecutionException tooFewPeers) {
            return false;
        }
    }
}
