// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/**
 * Checks that the upkeep of replicas never changes a value. Each random history is played twice, with the same replica IDs and the same
 * virtual clock: once with compaction, and once without any. Both have to show the same values.
 *
 * <pre>{@code
 * TwinLaws.of(replica -> new TwinLaws.User() {
 *     public void change(RandomGenerator random) {
 *         if (random.nextBoolean()) {
 *             replica.map("prices").put(random.nextInt(100), random.nextInt());
 *         } else {
 *             replica.map("prices").remove(random.nextInt(100));
 *         }
 *     }
 *
 *     public Object value() {
 *         return replica.map("prices").snapshot();
 *     }
 * }).checkAll(1, 10);
 * }</pre>
 *
 * <p>In every history, changes come late in each of these ways: from a replica that was cut off, from one that was retired, from a newcomer
 * that wrote before it met the others, from a restored backup, and in an export that was edited. Replicas also restart. Immutable.
 */
public final class TwinLaws {

    private static final String LAW = "TwinLaws";

    /** Works at one replica, from its start until it is closed. It may keep handles and cursors, as an application does. */
    public interface User {

        /** Makes one random change. It must depend only on the generator and on the values that the replica shows. */
        void change(RandomGenerator random);

        /** {@return all that the replica shows, as an immutable value with {@code equals}} */
        Object value();
    }

    private final Function<Replica, ? extends User> users;
    private final Consumer<ReplicaBuilder> configuration;
    private final Duration absence;

    private TwinLaws(
            Function<Replica, ? extends User> users, Consumer<ReplicaBuilder> configuration, Duration absence) {
        this.users = users;
        this.configuration = configuration;
        this.absence = absence;
    }

    /**
     * Creates the check of an application.
     *
     * @param users creates the user of each replica that is opened
     */
    public static TwinLaws of(Function<Replica, ? extends User> users) {
        return new TwinLaws(Objects.requireNonNull(users, "users"), builder -> {}, Duration.ofDays(120));
    }

    /**
     * Returns the same check for replicas with more settings, such as a codec, types of your own, or {@code forgetAfter}.
     *
     * @param more must not set the replica ID, the clocks or the storage
     */
    public TwinLaws replicas(Consumer<ReplicaBuilder> more) {
        return new TwinLaws(users, configuration.andThen(more), absence);
    }

    /**
     * Returns the same check with another delay of the late changes, 120 days by default. With {@code forgetAfter}, the law holds only for
     * a delay that is shorter than that time.
     *
     * @throws IllegalArgumentException if it is less than an hour, which the changes themselves take
     */
    public TwinLaws lateBy(Duration delay) {
        if (delay.compareTo(Duration.ofHours(1)) < 0) {
            throw new IllegalArgumentException("the delay must be at least an hour: " + delay);
        }
        return new TwinLaws(users, configuration, delay);
    }

    /**
     * Checks several random histories.
     *
     * @param firstSeed the seed of the first history; the others use the following seeds
     * @throws LawViolation if the law does not hold
     */
    public void checkAll(long firstSeed, int histories) {
        for (int index = 0; index < histories; index++) {
            check(firstSeed + index);
        }
    }

    /**
     * Checks one random history.
     *
     * @param seed determines the history
     * @throws LawViolation if replicas differ from each other, or from their twins
     */
    public void check(long seed) {
        List<TwinHistory.Outcome> with = play(seed, true);
        List<TwinHistory.Outcome> without = play(seed, false);
        for (int index = 0; index < with.size(); index++) {
            TwinHistory.Outcome outcome = with.get(index);
            if (!outcome.equals(without.get(index))) {
                throw new LawViolation(
                        LAW,
                        "upkeep changes no value, seed " + seed + ", after " + outcome.episode(),
                        without.get(index).value(),
                        outcome.value());
            }
        }
    }

    /** Plays one of the twins, and returns the value on which all replicas agree after each episode. */
    List<TwinHistory.Outcome> play(long seed, boolean hasUpkeep) {
        Consumer<ReplicaBuilder> settings = hasUpkeep
                ? configuration
                : configuration.andThen(
                        builder -> builder.autoCompaction(false).retention(ChronoUnit.FOREVER.getDuration()));
        try (TwinCluster cluster = new TwinCluster(seed, users, settings, hasUpkeep)) {
            return new TwinHistory(seed, cluster, absence).play();
        }
    }
}
