// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.BiFunction;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.kafka.CrdtSerdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KafkaStreamsTest {

    private static PnCounter counter(int replica) {
        return new PnCounter(ReplicaContext.of(ReplicaId.of(replica), new HybridClock(InstantSource.system())));
    }

    @Test
    void repeatedAndReorderedDeltas_countOnce(@TempDir Path state) {
        StreamsBuilder streams = new StreamsBuilder();
        // snippet: kafka-streams
        Serde<PnCounter.Tallies> counts = CrdtSerdes.of(PnCounter.type());
        streams.stream("sales", Consumed.with(Serdes.String(), counts))
                .groupByKey()
                .reduce(PnCounter.Tallies::join)
                .toStream()
                .to("totals", Produced.with(Serdes.String(), counts));
        // end
        Properties settings = new Properties();
        settings.put("state.dir", state.toString());
        settings.put(
                "dsl.store.suppliers.class",
                "org.apache.kafka.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers");
        try (TopologyTestDriver driver = new TopologyTestDriver(streams.build(), settings)) {
            // snippet: kafka-streams-records
            Map<String, PnCounter> till = new HashMap<>(); // one counter for each key, in each producer
            BiFunction<String, Long, PnCounter.Tallies> sell = (article, amount) ->
                    till.computeIfAbsent(article, any -> new PnCounter()).increment(amount);
            PnCounter.Tallies first = sell.apply("tea", 2L); // the value of a record with the key "tea"
            // end
            PnCounter.Tallies milk = sell.apply("milk", 3L);
            PnCounter.Tallies second = sell.apply("tea", 3L);
            var sales = driver.createInputTopic("sales", Serdes.String().serializer(), counts.serializer());
            List.of(second, first, counter(2).increment(10), second).forEach(delta -> sales.pipeInput("tea", delta));
            sales.pipeInput("milk", milk);

            PnCounter total = counter(3);
            total.join(driver.createOutputTopic("totals", Serdes.String().deserializer(), counts.deserializer())
                    .readKeyValuesToMap()
                    .get("tea"));
            assertEquals("15", total.value().toString());
        }
    }
}
