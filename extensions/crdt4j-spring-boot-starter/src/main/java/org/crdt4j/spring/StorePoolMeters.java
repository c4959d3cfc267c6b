// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import io.micrometer.core.instrument.MeterRegistry;

/** The meters {@code hikaricp.*} of the store's pool; Spring Boot binds only pools that are beans. It needs HikariCP and Micrometer. */
final class StorePoolMeters {

    private StorePoolMeters() {}

    /** A pool reports to one place, and a copy may have taken that from its original. */
    static void bind(StorePool pool, MeterRegistry registry) {
        HikariCopy copy = (HikariCopy) pool.source();
        if (copy.getMetricRegistry() == null && copy.getMetricsTrackerFactory() == null) {
            copy.setMetricsTrackerFactory(new MicrometerMetricsTrackerFactory(registry));
        }
    }
}
