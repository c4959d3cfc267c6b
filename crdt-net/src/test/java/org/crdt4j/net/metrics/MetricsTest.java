// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class MetricsTest {

    private final Replica eu = Replica.builder("eu").open();
    private final Replica us = Replica.builder("us").open();
    private GossipNode node;
    private GossipNode peer;

    @BeforeEach
    void open() {
        node = GossipNode.builder(eu).listen("127.0.0.1", 0).start();
        peer = GossipNode.builder(us)
                .listen("127.0.0.1", 0)
                .seeds(node.address().toString())
                .start();
        assertTrue(node.awaitPeers(1, Duration.ofMinutes(2)));
    }

    @AfterEach
    void close() {
        peer.close();
        node.close();
        us.close();
        eu.close();
    }

    private Map<Meter, LongSupplier> meters() {
        Map<Meter, LongSupplier> meters = new HashMap<>();
        CrdtMetrics.bind(node, (meter, value) -> assertEquals(null, meters.put(meter, value), () -> "twice: " + meter));
        return meters;
    }

    private long value(String name, Map<String, String> tags) {
        List<LongSupplier> found = new ArrayList<>();
        meters().forEach((meter, value) -> {
            if (meter.name().equals(name) && meter.tags().equals(tags)) {
                found.add(value);
            }
        });
        assertEquals(1, found.size(), name);
        return found.get(0).getAsLong();
    }

    @Test
    void meters_readWhatTheStatisticsSay() throws Exception {
        eu.counter("stock").increment();
        eu.counter("stock").increment();
        us.set("tags").add("x");
        assertTrue(eu.await(us.version(), Duration.ofMinutes(2)));
        assertEquals(2, value("crdt4j.replica.events", Map.of()));
        assertEquals(2, value("crdt4j.replica.objects", Map.of()));
        assertEquals(0, value("crdt4j.replica.divergences", Map.of()));
        assertEquals(1, value("crdt4j.node.peers", Map.of()));
        assertEquals(2, value("crdt4j.node.members", Map.of("state", "alive")));
        assertEquals(0, value("crdt4j.node.rejects", Map.of("reason", "wrong_magic")));
        assertTrue(value("crdt4j.node.bytes.out", Map.of()) > 0);
        for (Map.Entry<Meter, LongSupplier> meter : meters().entrySet()) {
            assertTrue(meter.getValue().getAsLong() >= 0, () -> meter.getKey().name());
            assertFalse(meter.getKey().description().isEmpty());
        }
    }

    @Test
    void peerWhoseTimesAreAhead_getsAMeterWithItsName() throws Exception {
        var registry = new SimpleMeterRegistry();
        MicrometerMetrics.bind(node, registry);
        assertEquals(0, registry.get("crdt4j.replica.times.ahead").gauge().value());
        try (Replica fast = Replica.builder("fast")
                        .time(() -> Instant.now().plus(Duration.ofDays(1)))
                        .open();
                GossipNode third = GossipNode.builder(fast)
                        .listen("127.0.0.1", 0)
                        .seeds(node.address().toString())
                        .start()) {
            Await.until("it is a member", () -> node.members().size() == 3 && third.hasData());
            fast.register("title").assign("tomorrow");
            assertTrue(eu.await(fast.version(), Duration.ofMinutes(2)));

            assertEquals(1, registry.get("crdt4j.replica.times.ahead").gauge().value());
            var lead = registry.get("crdt4j.replica.times.lead")
                    .tags("peer", "fast", "writer", fast.id().toString());
            assertEquals(86_400, lead.gauge().value(), 600);
        }
    }

    @Test
    void micrometer_hasAllMetersUntilItIsClosed() {
        var registry = new SimpleMeterRegistry();
        MicrometerMetrics metrics = MicrometerMetrics.bind(node, registry);
        assertEquals(meters().size(), registry.getMeters().size());
        eu.counter("stock").increment();
        assertEquals(
                1,
                registry.get("crdt4j.replica.events")
                        .tag("replica", "eu")
                        .functionCounter()
                        .count());
        assertEquals(
                1,
                registry.get("crdt4j.node.peers").tag("replica", "eu").gauge().value());
        metrics.close();
        assertEquals(List.of(), registry.getMeters());
    }

    @Test
    void counters_goOnAfterAGarbageCollection_thoughNothingKeepsTheResultOfBind() {
        var registry = new SimpleMeterRegistry();
        MicrometerMetrics.bind(node, registry);
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        while (garbage.get() != null) {
            System.gc();
        }
        eu.counter("stock").increment();
        assertEquals(1, registry.get("crdt4j.replica.events").functionCounter().count());
    }

    @Test
    void replicasOfOneName_haveMetersOfTheirOwn() {
        try (Replica namesake = Replica.builder("eu").open();
                GossipNode second =
                        GossipNode.builder(namesake).listen("127.0.0.1", 0).start()) {
            var registry = new SimpleMeterRegistry();
            MicrometerMetrics first = MicrometerMetrics.bind(node, registry);
            assertThrows(IllegalStateException.class, () -> MicrometerMetrics.bind(node, registry));
            MicrometerMetrics.bind(second, registry).close();
            assertEquals(meters().size(), registry.getMeters().size(), "those of the first are still there");
            first.close();
            MicrometerMetrics.bind(node, registry);
            assertEquals(meters().size(), registry.getMeters().size());
        }
    }

    /** Loads all classes except Micrometer, as in an application without it. */
    @Test
    @Tag("slow")
    void node_worksWithoutMicrometer() throws Exception {
        var own = new ClassLoader(null) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.startsWith("io.micrometer.")) {
                    throw new ClassNotFoundException(name);
                }
                try (InputStream in =
                        MetricsTest.class.getClassLoader().getResourceAsStream(name.replace('.', '/') + ".class")) {
                    if (in == null) {
                        throw new ClassNotFoundException(name);
                    }
                    byte[] bytes = in.readAllBytes();
                    return defineClass(name, bytes, 0, bytes.length);
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        };
        Class<?> program = own.loadClass(WithoutMicrometer.class.getName());
        assertNotSame(WithoutMicrometer.class, program);
        var method = program.getDeclaredMethod("countMeters");
        method.setAccessible(true);
        assertEquals(meters().size(), method.invoke(null));
        assertThrows(ClassNotFoundException.class, () -> own.loadClass("io.micrometer.core.instrument.MeterRegistry"));
    }

    /** An application that reads the meters itself. */
    static final class WithoutMicrometer {

        private WithoutMicrometer() {}

        static int countMeters() {
            try (Replica replica = Replica.builder("alone").open();
                    GossipNode node =
                            GossipNode.builder(replica).listen("127.0.0.1", 0).start()) {
                int[] count = new int[1];
                CrdtMetrics.bind(node, (meter, value) -> {
                    count[0] += value.getAsLong() >= 0 ? 1 : 0;
                });
                return count[0];
            }
        }
    }

    @Test
    void page_listsAllMeters() throws IOException {
        List<String> page = Files.readAllLines(Path.of("..", "docs", "operate", "monitoring.md"));
        var listed = new TreeSet<String>();
        page.stream().filter(line -> line.startsWith("| `crdt4j.")).forEach(listed::add);
        var expected = new TreeSet<String>();
        for (Meter meter : meters().keySet()) {
            String tags = meter.tags().isEmpty()
                    ? ""
                    : ", by `" + meter.tags().keySet().iterator().next() + "`";
            expected.add("| `" + meter.name() + "`" + tags + " | "
                    + (meter.kind() == Meter.Kind.COUNTER ? "counter" : "gauge") + ", " + meter.unit() + " | "
                    + meter.description() + " |");
        }
        assertEquals(String.join("\n", expected), String.join("\n", listed));
    }
}
