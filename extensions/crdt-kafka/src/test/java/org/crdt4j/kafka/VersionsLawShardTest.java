// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.crdt4j.versions.Version.NEWER;
import static org.crdt4j.versions.Version.OLDER;

import java.time.Duration;
import org.crdt4j.versions.Version;
import org.crdt4j.versions.VersionsLaw;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two versions of an application share a shard, and both write its states. */
@Tag("long")
final class VersionsLawShardTest {

    private final String name = SharedBroker.name();

    private KafkaObjects open(Version version) {
        KafkaObjects objects = SharedBroker.builder(name)
                .instance(version == OLDER ? "older" : "newer")
                .codec(version.codec())
                .shards(1)
                .writeStates(100, Duration.ofHours(1))
                .open();
        objects.counter("opened").increment();
        return objects;
    }

    private static Shard shardOf(KafkaObjects objects) {
        return objects.engine().shards.all().get(0);
    }

    @Test
    void bothVersions_readWhatWasMeant() throws Exception {
        try (KafkaObjects older = open(OLDER);
                KafkaObjects newer = open(NEWER)) {
            VersionsLaw.check(new VersionsLaw.Way() {
                @Override
                public KafkaObjects at(Version version) {
                    return version == OLDER ? older : newer;
                }

                @Override
                public void concurrently(Runnable writes) {
                    shardOf(older)
                            .inbox
                            .paused(() -> shardOf(newer).inbox.paused(() -> {
                                writes.run();
                                return true;
                            }));
                    Await.until(() -> shardOf(older)
                            .replica
                            .version()
                            .equals(shardOf(newer).replica.version()));
                }
            });
        }
    }
}
