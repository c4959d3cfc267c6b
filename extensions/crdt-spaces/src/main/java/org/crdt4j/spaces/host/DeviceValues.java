// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.host;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.crdt4j.codec.ClassConflict;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.replica.host.ReplicaClasses;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;

/** Finds out whether the store of a device has values of some classes. It reads all spaces, so it is used only after a conflict. */
record DeviceValues(Settings settings, Store store, Leases leases) {

    private static final int PAGE = 100;

    /** Returns a conflict whose class has a value in the store, or may get one from another running program. */
    Optional<ClassConflict> firstAffected(List<ClassConflict> conflicts) {
        if (!isOnlyProgram() || hasWorkSetAside()) {
            return Optional.of(conflicts.get(0));
        }
        List<String> page = store.list("", "", PAGE);
        for (; !page.isEmpty(); page = store.list("", page.get(page.size() - 1), PAGE)) {
            for (String space : page) {
                Optional<ClassConflict> affected =
                        ReplicaClasses.firstAffecting(conflicts, settings.replica(space), each -> read(space, each));
                if (affected.isPresent()) {
                    return affected;
                }
            }
        }
        return Optional.empty();
    }

    /* It builds on content that has left the device, so it cannot be examined like a log. */
    private boolean hasWorkSetAside() {
        return !store.marks(Secrets.SPACE, Secrets.SET_ASIDE, "", 1).isEmpty();
    }

    private boolean isOnlyProgram() {
        for (long replicaId : store.identities()) {
            if (replicaId != leases.replicaId()) {
                Optional<Store.Lease> ended = store.leaseIfEnded(replicaId, settings.lease());
                if (ended.isEmpty()) {
                    return false;
                }
                Leases.release(ended.get());
            }
        }
        return true;
    }

    private void read(String space, Consumer<byte[]> messages) {
        Store.Log log = store.read(space, 0);
        Store.Snapshot snapshot = log.snapshot();
        if (snapshot != null) {
            Entries.unpack(snapshot.data()).forEach(messages);
        }
        log.entries().forEach(entry -> Entries.unpack(entry.data()).forEach(messages));
    }
}
