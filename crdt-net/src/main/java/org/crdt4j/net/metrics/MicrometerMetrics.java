// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.crdt4j.net.node.GossipNode;

/**
 * Registers the meters of a node with Micrometer. Each has the tags {@code replica}, the replica's name, and {@code id}, which
 * distinguishes replicas of the same name and changes after a restart with a new incarnation. Needs {@code micrometer-core}, which this
 * library declares as optional: add it to your own build.
 *
 * <pre>{@code
 * try (var metrics = MicrometerMetrics.bind(node, registry)) { ... }
 * }</pre>
 *
 * <p>Thread-safe. Close it with the node if the registry is used further.
 */
public final class MicrometerMetrics implements CrdtMetrics, AutoCloseable {

    /*
     * Micrometer holds the object that a counter reads from weakly, and stops counting when it is collected. All meters read from this
     * object, and the gauges hold it strongly: so it lives as long as the meters, even if the application keeps no reference to it.
     */

    private final MeterRegistry registry;
    private final Tags common;
    private final List<io.micrometer.core.instrument.Meter> registered = new CopyOnWriteArrayList<>();

    private MicrometerMetrics(MeterRegistry registry, Tags common) {
        this.registry = registry;
        this.common = common;
    }

    /**
     * Registers all meters of a node.
     *
     * @return removes the meters when it is closed; need not be kept for them to work
     * @throws IllegalStateException if this node's meters are in the registry already
     */
    @SuppressWarnings("exports") // a caller has Micrometer on its module path
    public static MicrometerMetrics bind(GossipNode node, MeterRegistry registry) {
        Tags common = Tags.of(
                "replica", node.replica().name(), "id", node.replica().id().toString());
        if (registry.find("crdt4j.replica.objects").tags(common).meter() != null) {
            throw new IllegalStateException("the meters of " + node.replica().name()
                    + " are already in this registry; close the earlier binding first");
        }
        MicrometerMetrics metrics = new MicrometerMetrics(registry, common);
        CrdtMetrics.bind(node, metrics);
        return metrics;
    }

    @Override
    public void add(Meter meter, LongSupplier value) {
        List<Tag> own = meter.tags().entrySet().stream()
                .map(tag -> Tag.of(tag.getKey(), tag.getValue()))
                .toList();
        Tags tags = common.and(own);
        registered.add(
                meter.kind() == Meter.Kind.COUNTER
                        ? FunctionCounter.builder(meter.name(), this, self -> value.getAsLong())
                                .tags(tags)
                                .baseUnit(meter.unit())
                                .description(meter.description())
                                .register(registry)
                        : Gauge.builder(meter.name(), this, self -> value.getAsLong())
                                .tags(tags)
                                .baseUnit(meter.unit())
                                .description(meter.description())
                                .strongReference(true)
                                .register(registry));
    }

    /** Removes the meters from the registry. */
    @Override
    public void close() {
        registered.forEach(registry::remove);
        registered.clear();
    }
}
