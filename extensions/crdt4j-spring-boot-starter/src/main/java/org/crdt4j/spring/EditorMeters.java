// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;
import org.crdt4j.spaces.store.QuietFollower.Backlog;
import org.crdt4j.spaces.store.Sampler;
import org.crdt4j.yjs.endpoint.YEditors;
import org.springframework.beans.factory.BeanFactory;

/** The documents that wait for the hook {@code onChanged}, as meters {@code crdt4j.editors.changes.*}. They never wait for the database. */
record EditorMeters(BeanFactory beans) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        beans.getBeanProvider(YEditors.class).ifUnique(editors -> {
            if (editors.reportsChanges()) {
                Sampler<Backlog> backlog = editors.sampleUnreportedChanges();
                gauge(backlog, "waiting", "Documents that wait for their call, at all processes", Backlog::waiting)
                        .register(registry);
                gauge(backlog, "failing", "Documents whose last call has failed", Backlog::failing)
                        .register(registry);
                gauge(backlog, "delay", "How long the oldest document has waited", EditorMeters::delaySeconds)
                        .baseUnit("seconds")
                        .register(registry);
                Gauge.builder(
                                "crdt4j.editors.changes.age",
                                backlog,
                                each -> each.sample().age().toMillis() / 1_000.0)
                        .description("How long ago the other figures of the changes were fetched")
                        .baseUnit("seconds")
                        .register(registry);
            }
        });
    }

    private static double delaySeconds(Backlog backlog) {
        return backlog.delay().toMillis() / 1_000.0;
    }

    private static Gauge.Builder<Sampler<Backlog>> gauge(
            Sampler<Backlog> backlog, String name, String description, ToDoubleFunction<Backlog> figure) {
        return Gauge.builder(
                        "crdt4j.editors.changes." + name,
                        backlog,
                        each -> each.sample().figure(figure))
                .description(description);
    }
}
