// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.crdt4j.events.Arrival;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/**
 * One node of the service: a stored replica with its {@link Shop}, a consumer of the {@link Inbox}, and the timer for the
 * upkeep. Thread-safe. Start it in {@code main}, and close it when the process ends:
 *
 * <pre>{@code
 * Service service = new Service(settings, inbox, new Outbox(file), InstantSource.system());
 * Runtime.getRuntime().addShutdownHook(new Thread(service::close));
 * }</pre>
 */
public final class Service implements AutoCloseable {

    private static final Logger LOGGER = System.getLogger(Service.class.getName());
    private static final Duration WAIT_FOR_EVENT = Duration.ofMillis(200);

    /* While a node is away, each upkeep waits this long for it. */
    private static final Duration WAIT_FOR_NODES = Duration.ofSeconds(2);

    private final Settings settings;
    private final Inbox inbox;
    private final Replica replica;
    private final Shop shop;
    private final GossipNode node;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CompletableFuture<Void> loops;

    /** Opens the stored data, joins the other nodes, and begins to consume. */
    public Service(Settings settings, Inbox inbox, Outbox outbox, InstantSource clock) {
        this.settings = settings;
        this.inbox = inbox;
        replica = Replica.builder(settings.name())
                .codec(Shop.CODEC)
                .storage(DurableStorage.open(settings.directory()))
                .time(clock)
                .open();
        try {
            shop = new Shop(replica, settings.times(), outbox);
            node = GossipNode.builder(replica)
                    .cluster("shop")
                    .listen("127.0.0.1", settings.port()) // for other machines, change the host and add secret(...)
                    .seeds(settings.seeds())
                    .start();
        } catch (RuntimeException failure) {
            replica.close();
            throw failure;
        }
        loops = CompletableFuture.allOf(
                repeat("consumer", Duration.ZERO, this::consume),
                repeat("upkeep", settings.times().pause(), this::upkeep));
    }

    /* The event is on disk when accept returns. After a crash before the acknowledgement it comes again, and counts once. */
    private void consume() throws IOException, InterruptedException {
        Optional<Inbox.Message> next = inbox.poll(WAIT_FOR_EVENT);
        if (next.isEmpty()) {
            return;
        }
        Inbox.Message message = next.get();
        Arrival arrival;
        try {
            arrival = shop.accept(message.event());
        } catch (IllegalArgumentException invalid) { // such as an order of 0 units, which would fail each time
            message.reject(String.valueOf(invalid.getMessage()));
            return;
        }
        if (arrival == Arrival.TOO_LATE || arrival == Arrival.TOO_FAR_AHEAD) {
            message.reject(arrival.name());
        } else {
            message.acknowledge();
        }
    }

    /* In a partition this time stands still, so no payment times out and no order is settled. */
    private void upkeep() {
        shop.upkeep(node.completeAsOf(settings.nodes(), WAIT_FOR_NODES));
    }

    private interface Step {
        void run() throws Exception;
    }

    /** Runs a step on a thread of its own until the service stops, also after it has failed. */
    private CompletableFuture<Void> repeat(String name, Duration pause, Step step) {
        Runnable loop = () -> {
            Duration wait;
            do {
                try {
                    step.run();
                    wait = pause;
                } catch (Throwable failure) { // an error must not end the loop unnoticed either
                    LOGGER.log(Level.WARNING, "the " + name + " has failed, and will try again", failure);
                    wait = settings.times().pause();
                }
            } while (!stopsWithin(wait));
        };
        return CompletableFuture.runAsync(loop, task -> new Thread(task, settings.name() + "-" + name).start());
    }

    private boolean stopsWithin(Duration wait) {
        try {
            return stop.await(wait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** {@return the data, for requests and pages} */
    public Shop shop() {
        return shop;
    }

    /** {@return the gossip node, for its address and for monitoring} */
    public GossipNode node() {
        return node;
    }

    /** Finishes the present event and upkeep, hands all changes to another node, and closes the storage, in this order. */
    @Override
    public void close() {
        stop.countDown();
        try (replica;
                node) {
            loops.join();
        }
    }
}
