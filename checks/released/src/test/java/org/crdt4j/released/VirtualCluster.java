// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.StaleReplicaException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/** Replicas of any version on one thread and on virtual time, with the upkeep that the nodes of that version do by default. */
final class VirtualCluster {
    static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private static final int ROUNDS = 30;

    private Instant now = START;

    Instant now() {
        return now;
    }

    /** Lets a second pass, so that the next write is later than the last one. */
    Instant tick() {
        now = now.plusSeconds(1);
        return now;
    }

    ReplicaBuilder builder(long id) {
        return AnyRelease.withId(Replica.builder("replica " + id), new ReplicaId(id, 0))
                .random(new SplittableRandom(id))
                .time(this::now)
                .ticker(() -> Duration.between(START, now).toNanos());
    }

    Replica open(long id) {
        return open(builder(id));
    }

    /** From 0.3.0 on, {@code compact()} turns on what a node does by itself. The nodes of earlier releases do no upkeep. */
    Replica open(ReplicaBuilder builder) {
        Replica replica = builder.open();
        try {
            Replica.class.getMethod("compact").invoke(replica);
        } catch (NoSuchMethodException withoutUpkeep) {
            return replica;
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
        return replica;
    }

    /** Lets time pass while some replicas gossip. The others are away. */
    void pass(Duration time, Replica... present) {
        for (int round = 0; round < ROUNDS; round++) {
            now = now.plus(time.dividedBy(ROUNDS));
            sync(present);
        }
    }

    /** Gives each replica the changes of all. */
    void sync(Replica... replicas) {
        for (int turn = 0; turn < 2 * replicas.length; turn++) {
            Replica one = replicas[turn % replicas.length];
            Replica other = replicas[(turn + 1) % replicas.length];
            Conversation.between(
                    one.digest(), message -> replies(one, message), other.digest(), message -> replies(other, message));
        }
    }

    private static List<byte[]> replies(Replica replica, byte[] message) {
        List<byte[]> replies = new ArrayList<>();
        try {
            replica.receive(message).replies().forEachRemaining(replies::add);
        } catch (StaleReplicaException retired) {
            return List.of(); // the sender takes a new identity with the next answer
        }
        return replies;
    }
}
