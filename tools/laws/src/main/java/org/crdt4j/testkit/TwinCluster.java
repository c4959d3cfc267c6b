// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.error.StaleReplicaException;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.Storage;

/** The replicas of one twin, on one virtual clock. Not thread-safe. */
final class TwinCluster implements AutoCloseable {

    private static final long START = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
    private static final int MAX_ROUNDS = 20;

    /** A running replica, its user, and its storage. */
    record Node(Replica replica, TwinLaws.User user, InMemoryStorage disk) {}

    private final SplittableRandom replicaIds;
    private final Function<Replica, ? extends TwinLaws.User> users;
    private final Consumer<ReplicaBuilder> settings;
    private final boolean hasUpkeep;
    private final List<Replica> opened = new ArrayList<>();
    private long millis;

    TwinCluster(
            long seed,
            Function<Replica, ? extends TwinLaws.User> users,
            Consumer<ReplicaBuilder> settings,
            boolean hasUpkeep) {
        this.replicaIds = new SplittableRandom(seed);
        this.users = users;
        this.settings = settings;
        this.hasUpkeep = hasUpkeep;
    }

    void advance(Duration time) {
        millis += time.toMillis();
    }

    Node open(InMemoryStorage disk) {
        return open(disk, disk);
    }

    /** Opens a backup, which the replica recognises as one. */
    Node restore(InMemoryStorage backup) {
        return open(backup, new Restored(backup));
    }

    private Node open(InMemoryStorage disk, Storage storage) {
        ReplicaBuilder builder = Replica.builder("replica-" + opened.size());
        settings.accept(builder);
        Replica replica = builder.storage(storage)
                .random(replicaIds.split())
                .time(() -> Instant.ofEpochMilli(START + millis))
                .ticker(() -> millis * 1_000_000)
                .open();
        opened.add(replica);
        if (hasUpkeep) {
            replica.compact();
        }
        return new Node(replica, users.apply(replica), disk);
    }

    static InMemoryStorage backupOf(Node node) {
        InMemoryStorage backup = new InMemoryStorage();
        node.disk.loadSnapshot().ifPresent(backup::replaceBy);
        node.disk.loadRecords().forEach(backup::append);
        return backup;
    }

    /** Lets some replicas compare until they have the same events. A replica that is alone only does its upkeep. */
    void synchronise(List<Node> nodes) {
        if (nodes.size() == 1) {
            nodes.get(0).replica.digest();
            return;
        }
        for (int round = 0; round < MAX_ROUNDS; round++) {
            for (int index = 0; index < nodes.size(); index++) {
                compare(nodes.get(index).replica, nodes.get((index + 1) % nodes.size()).replica);
            }
            if (nodes.stream().map(node -> node.replica.version()).distinct().count() == 1) {
                return;
            }
        }
        throw new IllegalStateException("the versions stay different");
    }

    private static void compare(Replica one, Replica other) {
        Deque<byte[]> toOther = new ArrayDeque<>(List.of(one.digest()));
        while (!toOther.isEmpty()) {
            deliver(toOther.remove(), other).forEach(reply -> toOther.addAll(deliver(reply, one)));
        }
    }

    private static List<byte[]> deliver(byte[] message, Replica receiver) {
        List<byte[]> replies = new ArrayList<>();
        try {
            Reaction reaction = receiver.receive(message);
            if (!reaction.refusals().isEmpty()) {
                throw reaction.refusals().get(0).reason();
            }
            reaction.replies().forEachRemaining(replies::add);
        } catch (StaleReplicaException retired) {
            return List
                    .of(); // the sender takes a new replica ID with the next answer; any other cause keeps the versions
            // different
        }
        return replies;
    }

    @Override
    public void close() {
        opened.forEach(Replica::close);
    }

    private record Restored(InMemoryStorage backup) implements Storage {

        @Override
        public boolean mayBeEarlier() {
            return true;
        }

        @Override
        public Optional<byte[]> loadSnapshot() {
            return backup.loadSnapshot();
        }

        @Override
        public List<byte[]> loadRecords() {
            return backup.loadRecords();
        }

        @Override
        public void append(byte[] record) {
            backup.append(record);
        }

        @Override
        public void replaceBy(byte[] snapshot) {
            backup.replaceBy(snapshot);
        }

        @Override
        public void close() {
            backup.close();
        }
    }
}
