// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;
import org.crdt4j.jdbc.SpaceFollower;

/** The lag of each follower as meters {@code crdt4j.follower.*}. They never wait for the database. */
record FollowerMeters(SpaceFollowers followers) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        followers.observe(follower -> {
            gauge(follower, "waiting", "Spaces with changes that are not handled yet", SpaceFollower.Lag::waiting)
                    .register(registry);
            gauge(follower, "failing", "Spaces for which the handler has failed", SpaceFollower.Lag::failing)
                    .register(registry);
            gauge(follower, "delay", "How long the oldest space has waited", FollowerMeters::delaySeconds)
                    .baseUnit("seconds")
                    .register(registry);
            Gauge.builder(
                            "crdt4j.follower.age",
                            follower,
                            each -> each.lags().sample().age().toMillis() / 1_000.0)
                    .tag("follower", follower.name())
                    .description("How long ago the other figures of the follower were fetched")
                    .baseUnit("seconds")
                    .register(registry);
            ThreadMeters.gauge(
                            "crdt4j.follower.",
                            follower,
                            each -> each.threadFailure().isPresent())
                    .tag("follower", follower.name())
                    .register(registry);
        });
    }

    private static double delaySeconds(SpaceFollower.Lag lag) {
        return lag.delay().toMillis() / 1_000.0;
    }

    private static Gauge.Builder<SpaceFollower> gauge(
            SpaceFollower follower, String name, String description, ToDoubleFunction<SpaceFollower.Lag> figure) {
        return Gauge.builder(
                        "crdt4j.follower." + name,
                        follower,
                        each -> each.lags().sample().figure(figure))
                .tag("follower", follower.name())
                .description(description);
    }
}
