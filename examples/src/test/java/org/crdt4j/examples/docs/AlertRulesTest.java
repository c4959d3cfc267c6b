// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.crdt4j.net.metrics.MicrometerMetrics;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The alert rules, their tests and their page name only series and labels that a scrape of a real node has. */
final class AlertRulesTest {

    private static final Path FOLDER = Path.of("..", "docs", "operate");
    private static final Pattern SERIES = Pattern.compile("(crdt4j_\\w+)(\\{[^}]*})?");
    private static final Pattern LABEL = Pattern.compile("(\\w+) *(?:=~|!~|!=|=) *\"([^\"]*)\"");
    private static final Pattern TEMPLATE = Pattern.compile("\\$labels\\.(\\w+)");
    private static final Pattern GROUPING = Pattern.compile("\\b(?:on|by) \\(([^)]*)\\)");

    /* Prometheus adds these labels to each series of a target. */
    private static final Set<String> OF_TARGETS = Set.of("job", "namespace", "instance");

    /* The values of these labels are names and IDs of replicas. */
    private static final Set<String> WITH_ANY_VALUE = Set.of("replica", "id", "awaited", "writer", "peer");

    /* This has the values of each label of each series. */
    private static final Map<String, Map<String, Set<String>>> SCRAPED = new HashMap<>();

    @BeforeAll
    static void scrapeANodeThatWaitsForAPeer() throws Exception {
        AtomicLong skipped = new AtomicLong();
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (Replica eu = Replica.builder("eu")
                        .time(() -> Instant.now().plusNanos(skipped.get()))
                        .ticker(() -> System.nanoTime() + skipped.get())
                        .open();
                Replica us = Replica.builder("us")
                        .time(() -> Instant.now().plus(Duration.ofDays(365)))
                        .open();
                GossipNode node = GossipNode.builder(eu).start()) {
            eu.compact();
            MicrometerMetrics.bind(node, registry);
            us.counter("visits").increment();
            us.register("title").assign("ahead");
            us.deltasSince(eu.version()).forEach(eu::receive);
            registry.scrape(); // adds the meter that names the writer
            eu.receive(us.digest());
            eu.counter("visits").delete();
            Await.until("the node waits for its peer", () -> {
                skipped.addAndGet(TimeUnit.MINUTES.toNanos(10)); // the meter that names a peer appears after an hour
                eu.digest();
                return registry.scrape().contains("awaited=\"");
            });
            for (MatchResult series : all(SERIES, registry.scrape().replaceAll("(?m)^#.*", ""))) {
                var labels = SCRAPED.computeIfAbsent(series.group(1), name -> new HashMap<>());
                all(LABEL, series.group())
                        .forEach(label -> labels.computeIfAbsent(label.group(1), name -> new HashSet<>())
                                .add(label.group(2)));
            }
        } finally {
            registry.close();
        }
    }

    private static List<MatchResult> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }

    private static String read(String file) throws IOException {
        return Files.readString(FOLDER.resolve(file));
    }

    private static List<String> rules() throws IOException {
        List<String> parts = List.of(read("alerts.yaml").split("- alert: ", -1));
        assertTrue(parts.size() > 10);
        return parts.subList(1, parts.size());
    }

    @Test
    void rules_useOnlyWhatIsScraped() throws IOException {
        for (String rule : rules()) {
            assertEquals(List.of(), unknownIn(rule), rule);
        }
    }

    @Test
    void testsOfTheRules_andThePage_useOnlyWhatIsScraped() throws IOException {
        assertEquals(List.of(), unknownIn(read("alerts.test.yaml")));
        assertEquals(List.of(), unknownIn(read("monitoring.md")));
    }

    @Test
    void eachRule_firesInATest() throws IOException {
        String tests = read("alerts.test.yaml");
        for (String rule : rules()) {
            String name = rule.lines().findFirst().orElseThrow();
            assertTrue(tests.contains("alertname=\"" + name + "\""), name);
        }
    }

    @Test
    void wrongNamesAndLabels_areCaught() {
        assertEquals(List.of("crdt4j_replica_storage_failed"), unknownIn("crdt4j_replica_storage_failed > 0"));
        assertEquals(List.of("state=DEAD"), unknownIn("crdt4j_node_members{state=~\"alive|DEAD\"}"));
        assertEquals(List.of("status=dead"), unknownIn("crdt4j_node_members{status=\"dead\"}"));
        assertEquals(List.of("reason"), unknownIn("crdt4j_node_members {{ $labels.reason }}"));
        assertEquals(List.of("node"), unknownIn("count by (job, node) (crdt4j_node_members)"));
        assertEquals(List.of("no series"), unknownIn("crdt_node_members"));
    }

    private static List<String> unknownIn(String text) {
        List<MatchResult> named = all(SERIES, text);
        List<String> unknown = new ArrayList<>(named.isEmpty() ? List.of("no series") : List.of());
        List<String> usedLabels = new ArrayList<>();
        all(TEMPLATE, text).forEach(label -> usedLabels.add(label.group(1)));
        all(GROUPING, text)
                .forEach(labels -> usedLabels.addAll(List.of(labels.group(1).split(", *", -1))));
        usedLabels.removeAll(OF_TARGETS);
        usedLabels.removeAll(Set.of("alertname"));
        for (MatchResult series : named) {
            Map<String, Set<String>> labels = SCRAPED.get(series.group(1));
            if (labels == null) {
                unknown.add(series.group(1));
            } else {
                usedLabels.stream().filter(label -> !labels.containsKey(label)).forEach(unknown::add);
                all(LABEL, series.group()).forEach(label -> unknown.addAll(unknownValues(label, labels)));
            }
        }
        return unknown;
    }

    private static List<String> unknownValues(MatchResult selector, Map<String, Set<String>> labels) {
        String label = selector.group(1);
        if (OF_TARGETS.contains(label) || (WITH_ANY_VALUE.contains(label) && labels.containsKey(label))) {
            return List.of();
        }
        return Pattern.compile("\\|")
                .splitAsStream(selector.group(2))
                .filter(value -> !labels.getOrDefault(label, Set.of()).contains(value))
                .map(value -> label + "=" + value)
                .toList();
    }
}
