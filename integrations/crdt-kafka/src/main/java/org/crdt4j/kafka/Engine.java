// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Cache;

/** The clients and threads of an instance, which start and stop together. */
final class Engine {

    private static final int RECEIPT_THREADS = 4;
    private static final long GRACE_MILLIS = 2_000;

    final Clients clients;
    final Shards shards;
    final Follower follower;
    final StateWriter stateWriter;
    final Compactor compactor;
    final Maintenance maintenance;

    private final KafkaObjectsBuilder builder;
    private final ShardOpener opener;
    private final Admin admin;
    private final Producer<byte[], byte[]> producer;
    private final ExecutorService listeners;
    private final List<Thread> threads;

    /* Completes futures, and so runs application code. Its threads end when idle. On two cores the common pool would start a
     * thread for each task. */
    final Executor receipts =
            new ForkJoinPool(RECEIPT_THREADS, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, true);

    Engine(KafkaObjectsBuilder builder, TopicLayout layout, BiConsumer<Replica, Replica> replaced) {
        this.builder = builder;
        clients = new Clients(builder.properties, layout.timeout());
        Deque<Runnable> undo = new ArrayDeque<>(List.of(clients::close));
        Optional<Duration> retention;
        try {
            admin = clients.admin();
            undo.push(this::closeAdmin);
            retention = new Topics(admin, layout).check();
            producer = clients.producer();
            undo.push(this::closeProducer);
            StateWriter.begin(clients, layout, producer);
            undo.clear();
        } catch (KafkaException failure) {
            throw new KafkaObjectsException(
                    Reason.UNREACHABLE,
                    "the topics of '" + layout.name() + "' cannot be opened: check bootstrap.servers and the other"
                            + " properties ("
                            + Objects.requireNonNullElse(failure.getCause(), failure)
                                    .getMessage() + ")",
                    failure);
        } finally {
            undo.forEach(Runnable::run);
        }
        listeners = Executors.newSingleThreadExecutor(task -> thread(task, layout.name() + "-listeners"));
        opener = new ShardOpener(
                clients,
                layout,
                producer,
                partition -> open(layout.name() + "-" + partition),
                ReplicaId.of(TopicLayout.hashOf(builder.instance)),
                this::wakeMaintenance,
                receipts);
        var limits = new Cache.Limits(builder.idle, builder.openShards, builder.openBytes, layout.timeout());
        shards = new Shards(opener, limits, this::followChanges, replaced);
        follower = new Follower(clients, layout, shards::all);
        stateWriter = new StateWriter(clients, layout, shards, admin);
        compactor = new Compactor(
                clients,
                layout,
                stateWriter,
                new Compactor.Rules(
                        builder.statesAfter,
                        builder.statesEvery,
                        retention.orElse(builder.retention),
                        retention.isEmpty()),
                builder.groupProtocol());
        maintenance = new Maintenance(
                shards,
                new BundleWriter(clients, layout.changes(), () -> layout.changes() + "." + opener.instance()),
                builder.isNamed);
        threads = List.of(
                thread(follower, layout.name() + "-follower"),
                thread(compactor, layout.name() + "-keeper"),
                thread(maintenance, layout.name() + "-upkeep"));
    }

    private static Thread thread(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    private Replica open(String name) {
        Replica replica = builder.replica(name).open();
        replica.listenerCalls().forPeersBy(listeners); // so that a listener cannot block incoming changes
        return replica;
    }

    private void closeAdmin() {
        admin.close(Duration.ZERO);
    }

    private void closeProducer() {
        producer.close(Duration.ZERO);
    }

    private void wakeMaintenance() {
        maintenance.wake();
    }

    private void followChanges() {
        follower.refreshAssignment();
    }

    void start() {
        threads.forEach(Thread::start);
    }

    KafkaStats stats() {
        List<Shard> open = shards.all();
        return new KafkaStats(
                open.size(),
                shards.bytes(),
                shards.opened.get(),
                open.stream().mapToLong(shard -> shard.outbox().unconfirmed()).sum(),
                open.stream().mapToLong(shard -> shard.inbox.late()).sum(),
                maintenance.bundles.get(),
                stateWriter.written.get(),
                compactor.failures.get(),
                follower.reloaded.get(),
                follower.repaired.get(),
                opener.displaced.get(),
                compactor.overdue());
    }

    /** Stops everything, and returns whether all changes were confirmed. The others never will be. */
    boolean stop() {
        boolean isInterrupted = Thread.interrupted(); // Kafka's clients would not close
        follower.close();
        compactor.close();
        maintenance.close();
        shards.all().forEach(shard -> shard.end(Shards.closed()));
        closeProducer();
        for (Thread thread : threads) {
            try {
                thread.join(GRACE_MILLIS);
                thread.interrupt(); // it waits for a broker
                thread.join(2L * Clients.ATTEMPT_MILLIS);
            } catch (InterruptedException interruption) {
                isInterrupted = true;
            }
        }
        clients.close();
        closeAdmin();
        /* asked only now, since another thread may have been in the middle of a change */
        boolean isConfirmed = shards.all().stream()
                .allMatch(shard -> shard.isDisplaced() || shard.outbox().isConfirmed());
        shards.all().forEach(shard -> shard.replica.close()); // also those in use, which ends the waits for tokens
        shards.close();
        listeners.shutdown();
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return isConfirmed;
    }
}
