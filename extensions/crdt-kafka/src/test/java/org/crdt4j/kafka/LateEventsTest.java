// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.systems.FourSystems;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The classes for late events in a shard. */
@Tag("slow")
final class LateEventsTest {

    private final String name = SharedBroker.name();
    private final AtomicReference<Instant> now = new AtomicReference<>(FourSystems.START);

    private KafkaObjectsBuilder builder(String instance) {
        return SharedBroker.builder(name)
                .instance(instance)
                .shards(1)
                .replicas(replica -> replica.time((InstantSource) now::get));
    }

    @Test
    void closedShard_keepsItsEvents_andOnlyItsInstanceActs() {
        try (KafkaObjects a = builder("a").closeAfter(Duration.ofMillis(200)).open();
                KafkaObjects b = builder("b").open()) {
            FourSystems atA = new FourSystems(a);
            FourSystems atB = new FourSystems(b);
            assertEquals(List.of(), atA.upkeep(now.get()));
            a.confirm(atA::recordLaterEvents).join();
            assertEquals(FourSystems.PARTIAL, atA.shown());
            Await.equal(0, () -> a.stats().openShards());

            b.confirm(atB::recordEarlierEvents).join();
            assertEquals(FourSystems.COMPLETE, atB.shown());
            now.set(FourSystems.LATER);
            assertEquals(List.of(), atB.upkeep(now.get()));
            assertEquals(2, atB.dueActions());
            assertEquals(FourSystems.ACTIONS, atA.upkeep(now.get()));
            Await.equal(0, atB::dueActions);

            now.set(FourSystems.END);
            assertEquals(List.of(), atB.upkeep(now.get()));
            Await.equal(FourSystems.FORGOTTEN, atA::shown);
        }
    }

    @Test
    @Tag("long")
    void actionsOfAStoppedInstance_areTakenOverAfterAMinute() {
        try (KafkaObjects a = builder("a").open()) {
            FourSystems systems = new FourSystems(a);
            assertEquals(List.of(), systems.upkeep(now.get()));
            systems.recordLaterEvents();
            a.confirm(systems::recordEarlierEvents).join();
        }
        try (KafkaObjects b = builder("b").open()) {
            for (int seconds = 0; seconds <= 90; seconds += 10) {
                now.set(FourSystems.LATER.plusSeconds(seconds));
                assertEquals(seconds == 60 ? FourSystems.ACTIONS : List.of(), new FourSystems(b).upkeep(now.get()));
            }
        }
    }
}
