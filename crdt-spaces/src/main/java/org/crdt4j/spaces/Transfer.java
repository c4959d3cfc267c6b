// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaLog;

/** Exports and imports a space. Both go through a replica of their own, so that nothing unconfirmed leaves and nothing is half imported. */
final class Transfer {

    private Transfer() {}

    static void export(Engine engine, String space, Path file) {
        try (Replica copy = engine.settings.replica(space).open()) {
            Snapshots.fill(copy, space, new Reading(engine.openStore(), space, 0));
            copy.exportTo(file);
        }
    }

    static void merge(Engine engine, String space, Path file) {
        List<byte[]> state = new ArrayList<>();
        VersionVector version;
        try (Replica copy = engine.settings.replica(space).open()) {
            List<Refusal> refusals = copy.importFrom(file);
            if (!refusals.isEmpty()) {
                throw refusals.get(0).reason();
            }
            version = copy.version();
            copy.messagesSince(VersionVector.empty()).forEachRemaining(state::add);
        }
        engine.await(Caller.use(engine, space, resident -> {
            checkNotAhead(resident, version, file);
            VersionVector before = resident.replica.version();
            ReplicaLog log = ReplicaLog.of(resident.replica);
            resident.merge(state, log::importOne);
            log.imported(before);
            return resident.confirmation();
        }));
    }

    private static void checkNotAhead(Resident resident, VersionVector imported, Path file) {
        ReplicaId own = resident.replica.id();
        if (imported.get(own) > resident.replica.version().get(own)) {
            throw new IllegalStateException(file + " has changes of this process that the store lacks:"
                    + " if the database was restored, reset its identities first");
        }
    }
}
