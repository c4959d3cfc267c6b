// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import org.crdt4j.released.LiveReleases;
import org.crdt4j.released.ReleasedVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** Since 2.0.0, the topics have the names of some objects with their shards. Today's version reads those that a release has written. */
@Tag("slow")
final class StoredSampleNamesTest {

    /** What two releases see of the program. */
    public interface Writer {
        /** Increments counters in two shards, and closes the instance. */
        void write(String name, Properties kafka, List<String> counters);
    }

    /** Runs on the classes of any release. */
    public static final class Program implements Writer {
        @Override
        public void write(String name, Properties kafka, List<String> counters) {
            try (KafkaObjects objects = KafkaObjects.builder(name, kafka)
                    .patience(Duration.ofMinutes(2))
                    .instance("old")
                    .shards(2)
                    .open()) {
                counters.forEach(counter -> objects.counter(counter).increment());
            }
        }
    }

    @ParameterizedTest
    @LiveReleases(since = ReleasedVersion.V2_0_0)
    void functionThatMovesTheObjects_isRefused_andTheEarlierOneReadsThem(ReleasedVersion release) {
        String name = SharedBroker.name();
        List<String> totals =
                IntStream.range(0, 20).mapToObj(id -> id + "/total").toList();
        release.start(Writer.class, Program.class).write(name, SharedBroker.properties(), totals);

        KafkaObjectsBuilder moving = today(name).together(object -> object.substring(0, object.indexOf('/')));
        assertEquals(
                KafkaObjectsException.Reason.WRONG_TOPIC,
                assertThrows(KafkaObjectsException.class, moving::open).reason());
        try (KafkaObjects objects = today(name).open()) {
            totals.forEach(total -> assertEquals(1, objects.counter(total).value()));
        }
    }

    private static KafkaObjectsBuilder today(String name) {
        return SharedBroker.builder(name).instance("today").shards(2);
    }
}
