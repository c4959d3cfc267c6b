// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.crdt4j.events.Lateness;
import org.crdt4j.examples.service.Checkout;
import org.crdt4j.examples.service.Database;
import org.crdt4j.examples.service.Event;
import org.crdt4j.examples.service.Service;
import org.crdt4j.examples.service.Settings;
import org.crdt4j.examples.service.SqlOutbox;
import org.crdt4j.net.node.Links;

/** The service on two nodes in a temporary directory, each with a queue, and their common outbox. Thread-safe. */
final class TwoNodes implements AutoCloseable {

    static final List<String> NAMES = List.of("west", "east");

    /** Seconds in the place of hours, so that a visitor sees the end of each wait. */
    static final Settings.Times TIMES = new Settings.Times(
            new Checkout.Times(
                    new Lateness(Duration.ofSeconds(6), Duration.ofSeconds(1)),
                    Duration.ofSeconds(8),
                    Duration.ofSeconds(3),
                    Duration.ofDays(1)),
            Duration.ofSeconds(40),
            Duration.ofSeconds(1));

    private static final int MAX_POST_LENGTH = 100;

    private final InstantSource clock;
    private final Board board;
    private final Path directory;
    private final Database database;
    private final SqlOutbox outbox;
    private final List<MemoryQueue> queues = List.of(new MemoryQueue(), new MemoryQueue());
    private final List<Service> services = new ArrayList<>();
    private final AtomicLong ownPosts = new AtomicLong();

    TwoNodes(InstantSource clock) throws IOException {
        this.clock = clock;
        board = new Board(clock);
        directory = Files.createTempDirectory("crdt-services");
        database = new Database("jdbc:sqlite:" + directory.resolve("outbox.db"));
        outbox = new SqlOutbox(database, clock);
        try {
            for (int node = 0; node < NAMES.size(); node++) {
                String name = NAMES.get(node);
                List<String> seeds = services.stream()
                        .map(other -> other.node().address().toString())
                        .toList();
                Settings settings =
                        new Settings(name, NAMES, directory.resolve(name), Settings.Network.local(0, seeds), 0, TIMES);
                services.add(new Service(settings, queues.get(node), outbox, clock));
                board.follow(name, services.get(node).shop());
            }
        } catch (RuntimeException failure) {
            close();
            throw new IOException("the nodes cannot start: " + failure.getMessage(), failure);
        }
    }

    Board board() {
        return board;
    }

    MemoryQueue queue(int node) {
        return queues.get(node);
    }

    /** Puts the next second of the traffic into the queues. */
    void play(Traffic traffic) {
        traffic.next(clock.instant()).forEach(arrival -> queue(arrival.node()).add(arrival.event()));
    }

    /** Does the work of a mailer, whose letters go to the page. */
    void sendLetters() throws SQLException {
        outbox.send((shop, letter) -> board.show(letter));
    }

    /** Puts a visitor's post into the queue of a node. */
    void post(String node, String text) {
        if (!NAMES.contains(node)) {
            throw new IllegalArgumentException("the nodes are " + String.join(" and ", NAMES));
        }
        if (text.isBlank() || text.length() > MAX_POST_LENGTH) {
            throw new IllegalArgumentException("a post has 1 to " + MAX_POST_LENGTH + " characters");
        }
        String id = "yours-" + ownPosts.incrementAndGet();
        queue(NAMES.indexOf(node)).add(new Event.Post(id, Optional.empty(), text.strip(), clock.instant()));
    }

    /** Cuts or heals the link between the nodes. Both still reach their queues and the outbox. */
    synchronized void switchLink(boolean isOn) {
        Links links = services.get(1).node().links();
        if (isOn) {
            links.healAll();
        } else {
            links.cutAll();
        }
        board.showLink(isOn);
    }

    @Override
    public synchronized void close() throws IOException {
        services.forEach(service -> service.node().links().healAll()); // a node that stops looks for a peer
        services.forEach(Service::close);
        try {
            database.close();
        } catch (SQLException failure) {
            throw new IOException("the outbox cannot be closed", failure);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
