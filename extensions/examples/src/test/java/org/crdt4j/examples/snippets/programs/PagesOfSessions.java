// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.crdt4j.codec.Codec;
import org.crdt4j.set.AddWinsSet;

/**
 * Collects the pages of each session with Kafka Streams. It needs {@code org.apache.kafka:kafka-streams-test-utils}, which runs it without
 * a broker, and a directory as its argument.
 */
public final class PagesOfSessions {

    private PagesOfSessions() {}

    public static void main(String[] arguments) {
        var streams = new StreamsBuilder();
        var views = streams.stream("views", Consumed.with(Serdes.String(), Serdes.String()));
        // snippet: embedding-streams
        var pages = Codec.standard().column(AddWinsSet.<String>type(), "sessions-job");
        var sessions = views.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMinutes(5), Duration.ofHours(1)))
                .aggregate(
                        () -> null,
                        (user, page, row) -> pages.update(row, set -> set.add(page)),
                        (user, joined, stored) -> pages.merge(stored, joined),
                        Materialized.with(Serdes.String(), Serdes.ByteArray()));
        // end
        Map<String, byte[]> latest = new HashMap<>();
        sessions.toStream().foreach((session, row) -> latest.put(session.key(), row));

        var settings = new Properties();
        settings.put("state.dir", arguments[0]);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put(
                "dsl.store.suppliers.class",
                "org.apache.kafka.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers");
        try (var driver = new TopologyTestDriver(streams.build(), settings)) {
            var input = driver.createInputTopic(
                    "views", Serdes.String().serializer(), Serdes.String().serializer());
            input.pipeInput("ann", "tea", Instant.ofEpochSecond(0));
            input.pipeInput("ann", "milk", Instant.ofEpochSecond(500));
            for (int reload = 0; reload < 50; reload++) {
                input.pipeInput("ann", "salt", Instant.ofEpochSecond(250)); // the first one joins both sessions
            }
        }
        Set<String> seen = pages.read(latest.get("ann")).value();
        System.out.println(new TreeSet<>(seen)); // prints [milk, salt, tea]
        System.out.println(latest.get("ann").length < 100); // prints true
    }
}
