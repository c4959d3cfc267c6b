// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Locale;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.sync.SyncReason.Kind;

/** The connections and refusals of the application's endpoints for clients, added up, as meters {@code crdt4j.clients.*}. */
record EndpointMeters(List<SpaceEndpoint> endpoints) implements MeterBinder {

    /* the kinds that only a device finds would always be 0 */
    private static final List<Kind> OF_DEVICES =
            List.of(Kind.CONNECTING, Kind.NO_NETWORK, Kind.DEVICE_FULL, Kind.RESET, Kind.CLOSED);

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("crdt4j.clients.connections", this, EndpointMeters::connections)
                .description("Open connections of clients")
                .register(registry);
        for (Kind kind : Kind.values()) {
            if (!OF_DEVICES.contains(kind)) {
                FunctionCounter.builder("crdt4j.clients.refusals", this, meters -> (double) meters.refusals(kind))
                        .description("Refused requests and connections of clients")
                        .tag("reason", kind.name().toLowerCase(Locale.ROOT))
                        .register(registry);
            }
        }
    }

    private int connections() {
        return endpoints.stream().mapToInt(SpaceEndpoint::connections).sum();
    }

    private long refusals(Kind kind) {
        return endpoints.stream()
                .mapToLong(endpoint -> endpoint.refusals().getOrDefault(kind, 0L))
                .sum();
    }
}
