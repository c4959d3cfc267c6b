// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.client.Client;
import org.crdt4j.spaces.client.Device;
import org.crdt4j.spaces.client.DeviceSpaces;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/** Makes open spaces a client, and gives that client what it needs of them. Thread-safe. */
final class ClientHost implements DeviceSpaces {

    /** The author of what has come from the server, in the log of a device. */
    private static final String SERVER = "server";

    /** Where a client finds its server. */
    record Remote(ClientNetwork network, Supplier<String> tokens) {}

    final Device device;
    final Client client;
    private final Engine engine;

    ClientHost(Engine engine, Remote remote) {
        this.engine = engine;
        device = new Device(engine.store, remote.network.clock());
        client =
                new Client(this, device, remote.network, remote.tokens, engine.threads.client, engine.threads.receipts);
    }

    /** Adapts the replica of a space. It keeps empty objects, since the server may not know of their removal yet. */
    ReplicaBuilder configure(ReplicaBuilder builder, String space) {
        return builder.time(device)
                .retention(ChronoUnit.FOREVER.getDuration())
                .id(device.identity(space, ThreadLocalRandom.current().nextLong()));
    }

    @Override
    public Store store() {
        return engine.store;
    }

    @Override
    public <R> R use(String space, Function<Loaded, R> code) {
        return Caller.use(engine, space, resident -> code.apply(new Local(resident)));
    }

    @Override
    public CompletableFuture<Void> confirm(String space, Runnable changes) {
        return new Space(engine, space).confirm(changes);
    }

    @Override
    public void checkMayWait(String action) {
        Caller.checkOutside(action);
    }

    @Override
    public void save(List<Store.Append> marks) {
        try {
            engine.leases.current().lease.append(marks);
        } catch (FencedException fenced) {
            throw new StoreException("another process has taken the identity of this one", fenced);
        }
    }

    /* The store deletes first. No later change of that resident can be stored, so none gets lost without a report. */
    @Override
    public ReplicaObjects drop(String space, Cause cause, Runnable deleted, Predicate<VersionVector> hasLoss) {
        Reason reason = switch (cause) {
            case ASKED, DELETED -> Reason.DELETED;
            case REVOKED -> Reason.REVOKED;
            case RESTORED -> Reason.FENCED;
        };
        Replica copy = Caller.use(engine, space, resident -> {
            resident.dropping = new Resident.Dropping(reason, cause != Cause.ASKED, false, deleted);
            try {
                engine.store.delete(space);
            } catch (RuntimeException failure) {
                resident.dropping = null;
                throw failure;
            }
            resident.end(Reason.DELETED);
            resident.dropping = new Resident.Dropping(
                    reason, cause != Cause.ASKED, hasLoss.test(resident.replica.version()), deleted);
            return resident.replica;
        });
        engine.reader.request(space);
        return copy;
    }

    private record Local(Resident resident) implements Loaded {

        @Override
        public Replica replica() {
            return resident.replica;
        }

        @Override
        public Store.Head head() {
            return resident.head();
        }

        @Override
        public List<byte[]> storedMessages() {
            return resident.engine.store.read(resident.name, 0).entries().stream()
                    .flatMap(entry -> Entries.unpack(entry.data()).stream())
                    .toList();
        }

        @Override
        public @Nullable String receive(List<byte[]> messages) {
            return resident.receive(SERVER, messages);
        }

        @Override
        public CompletableFuture<Void> confirmation() {
            return resident.confirmation();
        }
    }
}
