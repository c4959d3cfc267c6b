// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the notes that say since when an identity has been unused, and since when an object has been empty. {@link #main} wrote them with the
 * jars of 0.7.0; never change them.
 */
final class StoredWaitingTimesTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final ReplicaId RETIRED = ReplicaId.of(1);
    private static final ReplicaId UNUSED = ReplicaId.of(2);
    private static final ReplicaId HEIR = ReplicaId.of(4);

    private long minute;

    public static void main(String[] arguments) {
        new StoredWaitingTimesTest().writeIdentities(Path.of(arguments[0], "identities.bin"));
        try (Replica job = new StoredWaitingTimesTest().job(Path.of(arguments[0]))) {
            job.set("kept").add("tea");
            job.set("emptied").add("milk");
            job.set("emptied").delete();
        }
    }

    /* The first identity is retired at minute 60, when the second becomes unused. */
    private void writeIdentities(Path file) {
        try (Replica keeper = AnyRelease.withId(builder(), ReplicaId.of(3)).open()) {
            keeper.counter("requests").increment();
            for (ReplicaId id : new ReplicaId[] {RETIRED, UNUSED}) {
                try (Replica pod = AnyRelease.withId(builder(), id).open()) {
                    pod.boundedCounter("seats").increment(5);
                    pod.parts().succession().leave(keeper.id());
                    send(pod, keeper);
                }
                keeper.parts().succession().retireUnused(HOUR);
                minute = 60;
            }
            keeper.parts().succession().leave(HEIR);
            keeper.exportTo(file);
        }
    }

    @Test
    void unusedIdentity_isRetiredAnHourAfterItsStoredTime_andKeepsItsRights(@TempDir Path directory) throws Exception {
        Recordings.unzip("0.7.0-waiting.zip", directory);
        minute = 119;
        try (Replica peer = builder().open();
                Replica heir = AnyRelease.withId(builder(), HEIR).open()) {
            peer.importFrom(directory.resolve("identities.bin"));
            heir.counter("requests").increment();
            send(peer, heir);
            heir.parts().succession().retireUnused(HOUR);
            assertFalse(heir.version().origins().contains(RETIRED));
            assertTrue(heir.version().origins().contains(UNUSED));

            minute = 120;
            heir.parts().succession().retireUnused(HOUR);
            assertFalse(heir.version().origins().contains(UNUSED));
            assertTrue(heir.boundedCounter("seats").requestRights(10, Duration.ZERO));
        }
    }

    @Test
    void emptyObject_isDroppedAnHourAfterItsStoredTime(@TempDir Path directory) throws IOException {
        Recordings.unzip("0.7.0-waiting.zip", directory);
        minute = 30;
        try (Replica job = job(directory)) {
            job.checkpoint();
            assertTrue(job.explain("emptied").isPresent());
            minute = 75;
            job.checkpoint();
            assertFalse(job.explain("emptied").isPresent());
            assertEquals(Set.of("tea"), job.set("kept").snapshot());
        }
    }

    private Replica job(Path directory) {
        return builder().storage(DurableStorage.open(directory.resolve("job"))).open();
    }

    private ReplicaBuilder builder() {
        return Replica.builder("pod")
                .time(() -> Instant.parse("2020-01-01T00:00:00Z").plusSeconds(60 * minute))
                .ticker(() -> Duration.ofMinutes(minute).toNanos());
    }

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }
}
