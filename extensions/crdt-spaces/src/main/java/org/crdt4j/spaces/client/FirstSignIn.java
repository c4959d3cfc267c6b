// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CrdtException;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.initial.Claims;
import org.crdt4j.spaces.lease.HeldLease;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.replica.host.Adoption;
import org.crdt4j.spaces.replica.host.InitialContent;
import org.crdt4j.spaces.snapshot.ClientsMark;
import org.crdt4j.spaces.store.Store;

/**
 * Makes a store that was used without a server the store of a client. A server takes only events under the replica IDs of a device, so the
 * events of each space get such replica IDs. A snapshot with the same entries replaces the log of a space, and a start that is interrupted goes on at the next one.
 */
final class FirstSignIn {

    private static final int PAGE = 500;

    private final SpaceHost host;
    private final Store store;
    private final Device device;

    FirstSignIn(SpaceHost host, Device device) {
        this.host = host;
        this.device = device;
        store = host.deviceStore();
    }

    /** Converts the spaces if that is necessary, before any of them is loaded. */
    void run(long ownLease) {
        if (!Secrets.hasSigningKey(store)) { // every start without a server creates that key
            return;
        } else if (ClientsMark.isSetAnywhere(store)) {
            Client.LOGGER.log(
                    Level.WARNING, "the store of this client is that of a server, so its content is not sent");
            return;
        }
        List<Store.Lease> held = new ArrayList<>();
        try {
            Set<Long> pool = store.identities();
            for (long replicaId : pool) {
                Optional<Store.Lease> idle = store.leaseIfEnded(
                                replicaId, host.settings().lease())
                        .or(() -> replicaId == ownLease
                                ? Optional.empty()
                                : store.lease(replicaId, host.settings().lease()));
                idle.ifPresent(held::add);
                if (idle.isEmpty() && replicaId != ownLease) {
                    Client.LOGGER.log(
                            Level.WARNING,
                            "another program uses the store of this client. What was written without a server is sent"
                                    + " after a start at which the store is not in use");
                    return;
                }
            }
            if (convertAll(pool)) {
                Secrets.removeSigningKey(store);
            }
        } finally {
            held.forEach(Leases::release);
        }
    }

    private boolean convertAll(Set<Long> pool) {
        boolean isComplete = true;
        List<String> page = store.list("", "", PAGE);
        while (!page.isEmpty()) {
            for (String space : page) {
                try {
                    convert(space, pool);
                } catch (CrdtException | IllegalStateException unreadable) {
                    isComplete = false;
                    Client.LOGGER.log(
                            Level.ERROR,
                            "space '" + space + "' was written without a server and cannot be prepared for one. It is"
                                    + " unchanged; register all its classes and types, and start again",
                            unreadable);
                }
            }
            page = store.list("", page.get(page.size() - 1), PAGE);
        }
        return isComplete;
    }

    private void convert(String space, Set<Long> pool) {
        Store.Log log = store.read(space, 0);
        int generation = log.head().generation();
        byte[] mark = store.mark(space, Cursor.MARK);
        Cursor cursor = mark == null ? Cursor.NONE : Cursor.of(new Store.Mark(space, Cursor.MARK, mark), generation);
        try (Replica source = host.replicaOf(space, log);
                Replica target = host.settings().replica(space).open()) {
            VersionVector version = source.version();
            Set<ReplicaId> writers = new HashSet<>(version.origins());
            writers.removeIf(
                    origin -> InitialContent.isInitial(origin) || device.key().owns(space, origin));
            if (!cursor.signed().version().isEmpty()) { // the other replica IDs have come from the server
                writers.retainAll(pool.stream()
                        .map(leased -> HeldLease.replicaId(leased, space, generation))
                        .toList());
            }
            if (!writers.isEmpty()) {
                List<ReplicaId> initial = version.origins().stream()
                        .filter(InitialContent::isContent)
                        .toList();
                List<byte[]> renamed = Adoption.renamed(
                        new LogRead(log, space, 0).messages(source),
                        source,
                        target,
                        writers,
                        () -> device.newReplicaId(space),
                        new Claims(store, space).messagesOf(initial));
                if (!store.snapshot(space, log.head(), Entries.pack(renamed))) {
                    throw new IllegalStateException("the space was changed meanwhile");
                }
            }
        }
        Map<String, byte[]> unsent = cursor.withSentUpTo(0).toMarks();
        host.save(List.of(new Store.Append(space, generation, List.of(), unsent)));
    }
}
