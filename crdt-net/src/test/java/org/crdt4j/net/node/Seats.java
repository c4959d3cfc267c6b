// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.crdt4j.replica.Replica;

/** The bounded counter of a {@link StopSchedule}, with its law: after any orderly stops, each free seat can be sold exactly once. */
final class Seats {
    private long free;
    private final Set<Replica> users = new HashSet<>();

    /** Returns whether a replica has added or sold seats. */
    boolean wereChangedBy(Replica replica) {
        return users.contains(replica);
    }

    /** Adds seats, or sells those that the replica owns or keeps. */
    void change(Replica replica, RandomGenerator random) {
        if (random.nextInt(3) > 0) {
            replica.boundedCounter("seats").increment(3);
            free += 3;
            users.add(replica);
        } else {
            sell(replica);
        }
    }

    private void sell(Replica replica) {
        var seats = replica.boundedCounter("seats");
        try {
            while (seats.requestRights(1, Duration.ZERO)) {
                seats.decrement(1);
                free--;
                users.add(replica);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Lets all replicas sell what they can, without hearing of each other's sales.
     *
     * @param returning the replicas that have kept their identities when they stopped; they catch up first
     */
    void check(List<Replica> running, List<Replica> returning) {
        for (Replica replica : returning) {
            running.get(0).deltasSince(replica.version()).forEach(replica::receive);
            sell(replica);
        }
        running.forEach(this::sell);
        assertEquals(0, free, "seats that cannot be sold, or if negative, that were sold twice");
    }
}
