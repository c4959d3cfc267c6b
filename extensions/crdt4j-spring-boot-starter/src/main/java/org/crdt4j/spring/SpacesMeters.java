// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToLongFunction;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesStats;
import org.jspecify.annotations.Nullable;

/** The figures of {@link SpacesStats} as meters {@code crdt4j.spaces.*}. */
record SpacesMeters(Spaces spaces, @Nullable LateChangeEvents lateChanges) implements MeterBinder {

    private static final String PREFIX = "crdt4j.spaces.";

    @Override
    public void bindTo(MeterRegistry registry) {
        gauge("loaded", "Spaces in memory", SpacesStats::loaded).register(registry);
        gauge("memory", "Heap of the loaded spaces", SpacesStats::memory)
                .baseUnit("bytes")
                .register(registry);
        gauge("unconfirmed", "Spaces with changes that are not stored yet", SpacesStats::unconfirmed)
                .register(registry);
        gauge("behind", "Spaces with a stored change that is refused here", SpacesStats::behind)
                .register(registry);
        gauge("storing", "1 while changes can be stored", stats -> stats.isStoring() ? 1 : 0)
                .register(registry);
        ThreadMeters.gauge(PREFIX, spaces, open -> open.threadFailure().isPresent())
                .register(registry);
        counter("loads", "Loads of spaces", SpacesStats::loads).register(registry);
        counter("commits", "Commits with changes", SpacesStats::commits).register(registry);
        counter("snapshots", "Stored snapshots", SpacesStats::snapshots).register(registry);
        counter("failures", "Failed attempts of background work", SpacesStats::failures)
                .register(registry);
        counter("fences", "Losses of the replica ID", SpacesStats::fences).register(registry);
        counter("losses", "Times that unconfirmed changes were dropped", SpacesStats::losses)
                .register(registry);
        if (lateChanges != null) {
            FunctionCounter.builder(PREFIX + "late", lateChanges, events -> (double) events.count())
                    .description("Changes that came after the tombstones which they needed were forgotten")
                    .register(registry);
        }
    }

    private Gauge.Builder<Spaces> gauge(String name, String description, ToLongFunction<SpacesStats> figure) {
        return Gauge.builder(PREFIX + name, spaces, open -> (double) figure.applyAsLong(open.stats()))
                .description(description);
    }

    private FunctionCounter.Builder<Spaces> counter(
            String name, String description, ToLongFunction<SpacesStats> figure) {
        return FunctionCounter.builder(PREFIX + name, spaces, open -> (double) figure.applyAsLong(open.stats()))
                .description(description);
    }
}
