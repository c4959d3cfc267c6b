// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens an export with each kind of note of a handover: an earlier user of an identity, a loan of its rights, and the replica that passed it
 * on. {@link #main} wrote it with the jars of 0.6.0; never change it.
 */
final class StoredHandoverTest {
    private static final long FIRST = 1;
    private static final long SUCCESSOR = 4;

    public static void main(String[] arguments) throws InterruptedException {
        try (Replica first = open(FIRST);
                Replica keeper = open(2);
                Replica second = open(3)) {
            keeper.counter("requests").increment();
            first.boundedCounter("seats").increment(10);
            first.parts().succession().leave(keeper.id());
            send(first, keeper);
            keeper.parts().succession().passOn(second.id());
            send(keeper, second);
            second.boundedCounter("seats").decrement(1);
            second.parts().succession().leave(keeper.id());
            send(second, keeper);
            keeper.boundedCounter("seats").requestRights(3, Duration.ZERO);
            keeper.boundedCounter("seats").decrement(3);
            keeper.parts().succession().passOn(ReplicaId.of(SUCCESSOR));
            keeper.exportTo(Path.of(arguments[0]));
        }
    }

    private static Replica open(long id) {
        return AnyRelease.withId(Replica.builder("pod"), ReplicaId.of(id))
                .time(() -> Instant.parse("2020-01-01T00:00:00Z"))
                .ticker(() -> 0)
                .open();
    }

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    @Test
    void successor_adoptsTheIdentity_withoutTheRightsThatWereLent(@TempDir Path directory) throws IOException {
        try (Replica peer = open(5);
                Replica successor = open(SUCCESSOR)) {
            assertEquals(List.of(), peer.importFrom(Recordings.copy("0.6.0-handover.bin", directory)));
            send(peer, successor);
            assertEquals(6, successor.boundedCounter("seats").value());

            assertThrows(
                    InsufficientRightsException.class,
                    () -> successor.boundedCounter("seats").decrement(1));
            successor.boundedCounter("seats").increment(2);
            send(successor, peer);

            assertEquals(ReplicaId.of(FIRST), successor.id());
            assertEquals(8, peer.boundedCounter("seats").value());
        }
    }
}
