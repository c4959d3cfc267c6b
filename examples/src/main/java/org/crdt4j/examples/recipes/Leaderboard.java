// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;
import org.crdt4j.replica.Subscription;

/**
 * Ranks players by the points of their recent events. Thread-safe.
 *
 * <p>A wrong clock moves the end of an event by its error, and a restart from a storage by up to a minute.
 */
public final class Leaderboard implements AutoCloseable {
    /** The sum of the points of a player. */
    public record Score(String player, long points) {}

    private final ReplicatedExpiringMap<String, String> events;
    private final InstantSource clock;
    private final Subscription subscription;
    // Only the subscription uses these two, and the replica makes its calls one at a time.
    private final Map<String, Score> scores = new HashMap<>();
    private final NavigableSet<Score> ranking =
            new TreeSet<>(Comparator.comparingLong(Score::points).reversed().thenComparing(Score::player));
    private volatile List<Score> top = List.of();

    /** The listener gets the best players, at most {@code size}, whenever that list changes. */
    public Leaderboard(Replica replica, InstantSource clock, String name, int size, Consumer<List<Score>> listener) {
        if (size < 1) {
            throw new IllegalArgumentException("The size is not positive: " + size);
        }
        this.events = replica.expiringMap("leaderboard/" + name);
        this.clock = clock;
        this.subscription = events.onChange(
                all -> {
                    all.values().forEach(value -> count(value, 1));
                    publish(size, listener);
                },
                event -> {
                    var change = event.change();
                    for (var keys : List.of(change.added(), change.updated(), change.removed())) {
                        keys.values().forEach(it -> it.before().ifPresent(value -> count(value, -1)));
                        keys.values().forEach(it -> it.after().ifPresent(value -> count(value, 1)));
                    }
                    publish(size, listener);
                });
    }

    /** Counts an event once, until the given time. Returns false if that time has passed. */
    public boolean add(String eventId, String player, int points, Instant until) {
        Duration lease = Duration.between(clock.instant(), until);
        if (lease.toMillis() <= 0) {
            return false;
        }
        events.put(eventId, points + "/" + Objects.requireNonNull(player), lease);
        return true;
    }

    /** Returns the list that the listener has got last. */
    public List<Score> top() {
        return top;
    }

    private void count(String value, long sign) {
        String[] parts = value.split("/", 2);
        Score old = scores.getOrDefault(parts[1], new Score(parts[1], 0));
        Score now = new Score(old.player(), old.points() + sign * Long.parseLong(parts[0]));
        ranking.remove(old);
        scores.remove(old.player());
        if (now.points() != 0) {
            ranking.add(now);
            scores.put(now.player(), now);
        }
    }

    private void publish(int size, Consumer<List<Score>> listener) {
        List<Score> best = ranking.stream().limit(size).toList();
        if (!best.equals(top)) {
            top = best;
            listener.accept(best); // the replica logs an exception, and goes on
        }
    }

    /** Stops following the events, which stay in the replica. */
    @Override
    public void close() {
        subscription.close();
    }
}
