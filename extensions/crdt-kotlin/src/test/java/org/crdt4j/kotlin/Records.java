// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.OrElse;

/** The Java records that have the same components as the data classes of the tests. */
public final class Records {

    private Records() {}

    public record Point(String to, String from, int stops, String note, List<Long> times) {}

    @MergeAs(Kind.DOCUMENT)
    public record Address(String city, int floor) {
        public Address {
            Objects.requireNonNull(city); // as in Kotlin
        }
    }

    public record UncheckedAddress(String city, int floor) {}

    public record Step(String id, String title, boolean done) {}

    public record Job(
            String title,
            @OrElse("3") int priority,
            @MergeAs(Kind.COUNTER) long visits,
            @MergeAs(Kind.TEXT) String notes,
            Set<Thread.State> states,
            @MergeById("id") List<Step> steps,
            @MergeByKey Map<String, Address> sites,
            Address office,
            Optional<Address> home,
            String owner,
            Integer limit,
            @MergeAs(Kind.REGISTER) Optional<List<String>> aliases) {
        public Job {
            Objects.requireNonNull(title); // as in Kotlin
        }
    }

    public record Settings(String theme, int volume, String motto) {}

    public record Tour(
            Set<String> visited,
            @MergeByKey Map<String, Integer> distances,
            @MergeAs(Kind.REGISTER) List<List<String>> routes,
            Integer seats) {}

    public record None() {}

    public sealed interface Payment {}

    public record Cash() implements Payment {}

    public record Card(String holder, Optional<Instant> expiry, Thread.State state, long limit) implements Payment {}

    public record Lap(UUID id, Duration length) {}

    public record Race(
            Instant start,
            Duration pause,
            Payment fee,
            @MergeAs(Kind.REGISTER) List<Integer> lanes,
            Set<UUID> runners,
            @MergeById("id") List<Lap> laps,
            @MergeByKey Map<Instant, Duration> splits,
            @MergeByKey Map<Duration, UUID> leaders) {}
}
