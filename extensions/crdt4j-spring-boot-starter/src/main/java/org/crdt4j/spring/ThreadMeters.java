// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.Predicate;

/** The gauges {@code crdt4j.*.thread.failed} of the parts in {@link ThreadFailures}. */
record ThreadMeters(ThreadFailures failures) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        failures.observe(part -> gauge(
                        "crdt4j." + part + ".",
                        failures,
                        all -> all.of(part).findAny().isPresent())
                .register(registry));
    }

    /** Returns this gauge for any part, with the prefix of its other meters. */
    static <T> Gauge.Builder<T> gauge(String prefix, T part, Predicate<T> hasFailed) {
        return Gauge.builder(prefix + "thread.failed", part, each -> hasFailed.test(each) ? 1 : 0)
                .description("1 after an error in a thread that may have left work half done");
    }
}
