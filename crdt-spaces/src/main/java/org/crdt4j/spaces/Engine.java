// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.CloseListeners;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.client.Client;
import org.crdt4j.spaces.client.Device;
import org.crdt4j.spaces.client.FirstSignIn;
import org.crdt4j.spaces.expiry.DueSpaces;
import org.crdt4j.spaces.history.Archive;
import org.crdt4j.spaces.host.Signals;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.loaded.Caller;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.loaded.Upkeep;
import org.crdt4j.spaces.loaded.Wiring;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.rights.RightsFetcher;
import org.crdt4j.spaces.rights.StrandedRights;
import org.crdt4j.spaces.rights.Unclaimed;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.snapshot.Snapshots;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.Threads;
import org.jspecify.annotations.Nullable;

/** Wires the parts of open spaces, starts them and ends them. None of the parts knows this class. Thread-safe. */
final class Engine {

    /** Where a client finds its server. */
    record Server(ClientNetwork network, Supplier<String> tokens) {}

    /* Clients get a change as it was made while it is among these, and otherwise the object that it has changed. */
    private static final int RECENT_EVENT_BYTES = 64 << 10;

    final Settings settings;
    final LoadedSpaces spaces;
    final SpaceHost host;
    final Snapshots snapshots;
    final Archive archive;
    final RightsFetcher rights;
    final StrandedRights strandedRights;
    final Threads threads;
    final EditQueues edits;
    final CloseListeners closeListeners = new CloseListeners();

    /** Null unless these spaces are a client. */
    final @Nullable Client client;

    /** Null unless this process stores deadlines. */
    final @Nullable DueSpaces dueSpaces;

    volatile boolean servesClients;

    private final Store store;
    private final Leases leases;
    private final Diagnostics diagnostics;
    private final Upkeep upkeep;
    private final @Nullable Device device;

    /* The handles through which listeners have subscribed, once for each listener. */
    private final Map<String, List<Space>> listening = new ConcurrentHashMap<>();
    private volatile Store.Subscription hints = () -> {};

    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile @Nullable Thread closing;

    Engine(Settings settings, Store store, @Nullable Server server, Threads threads) {
        this.settings = settings;
        this.store = store;
        this.threads = threads;
        edits = new EditQueues(threads.callbacks);
        leases = new Leases(store, settings.lease());
        diagnostics = new Diagnostics();
        spaces = new LoadedSpaces(settings, store, leases, threads, diagnostics, new Wires());
        host = new SpaceHost(
                settings, store, leases, spaces, threads, new Signals(store, threads.readers, diagnostics));
        archive = new Archive(host, settings.history());
        snapshots = new Snapshots(
                settings,
                store,
                spaces,
                archive,
                this::hasUnsent,
                this::beforeSnapshot,
                this::confirmed,
                threads.snapshots,
                diagnostics);
        upkeep = new Upkeep(settings, spaces, threads.timer, threads.readers, diagnostics);
        dueSpaces = spaces.deadlines == null
                ? null
                : new DueSpaces(store, spaces, spaces.deadlines, threads.expiry, diagnostics);
        strandedRights = new StrandedRights(settings, store, diagnostics);
        rights = new RightsFetcher(settings, store, leases, spaces, strandedRights, threads.readers, diagnostics);
        if (server == null) {
            device = null;
            client = null;
        } else {
            device = new Device(store, server.network::currentTimeMillis);
            client = new Client(host, device, server.network, server.tokens, threads);
        }
    }

    private void beforeSnapshot(String space, LogRead whole) {
        if (client != null) {
            client.beforeSnapshot(space, whole);
        }
    }

    private boolean hasUnsent(String space) {
        return client != null && client.hasUnsent(space);
    }

    private VersionVector confirmed(String space, int generation) {
        return Objects.requireNonNull(client).confirmed(space, generation);
    }

    void start() {
        host.classes().admit();
        if (client == null) { // now, so that every backup has it, also one from before the first endpoint
            byte[] unused = Secrets.signingKey(store);
            strandedRights.recordIdentities(leases.current());
        }
        if (device != null) {
            new FirstSignIn(host, device).run(leases.identity());
        }
        threads.startWriter(spaces.writer);
        upkeep.start();
        if (dueSpaces != null) {
            upkeep.pollWith(dueSpaces::request);
        }
        if (client != null) {
            upkeep.pollWith(client.otherPrograms()::checkSoon);
        }
        long poll = settings.poll().toNanos(); // a signal about new classes may get lost
        var unused = threads.timer.scheduleWithFixedDelay(host.classes()::doubt, poll, poll, TimeUnit.NANOSECONDS);
        connect();
    }

    /** Begins to listen to the store, and to the server of a client. */
    void connect() {
        hints = store.listen(new Hints());
        if (client != null) {
            diagnostics.onWriteFailure(client::storeFailed);
            client.start();
        }
    }

    private final class Wires implements Wiring {

        /* A client keeps empty objects, since the server may not know of their removal yet. */
        @Override
        public ReplicaBuilder replica(String space) {
            if (device == null) {
                ReplicaBuilder builder = settings.replica(space, servesClients ? RECENT_EVENT_BYTES : 0);
                return settings.keepsEmptyObjects() ? builder.retention(ChronoUnit.FOREVER.getDuration()) : builder;
            }
            return settings.replica(space, RECENT_EVENT_BYTES)
                    .time(device.time())
                    .retention(ChronoUnit.FOREVER.getDuration())
                    .id(device.newIdentity(space));
        }

        @Override
        public ReplicaId identity(String space, ReplicaId leased) {
            return device == null ? leased : device.identity(space, leased.id());
        }

        @Override
        public Map<String, byte[]> marks(String space, int generation) {
            return client == null ? Map.of() : client.marks(space, generation);
        }

        @Override
        public void loaded(LoadedSpace space) {
            ReplicaLog.of(space.replica()).setRightsRule(new Unclaimed(settings.isClient()));
            strandedRights.check(space);
            if (client != null) {
                client.otherPrograms().loaded(space.name(), space.head());
            }
        }

        @Override
        public void edited(String space) {
            if (client != null) {
                client.edited(space);
            }
        }

        @Override
        public void made(String space, Replica copy, CausalContext events) {
            if (client != null) {
                client.made(space, copy, events);
            }
        }

        @Override
        public void read(String space, VersionVector before, VersionVector after) {
            if (client != null) {
                client.otherPrograms().read(space, before, after);
            }
        }

        @Override
        public CompletableFuture<Boolean> deletedByAnother(
                String space, int generation, Replica copy, VersionVector stored) {
            return client == null
                    ? CompletableFuture.completedFuture(false)
                    : client.otherPrograms().deleted(space, generation, copy, stored);
        }

        @Override
        public boolean wasRevoked(String space, int generation) {
            return client != null && client.otherPrograms().wasRevoked(space, generation);
        }

        @Override
        public void afterDeletion(String space, Runnable step) {
            Objects.requireNonNull(client).inQueue(space, step);
        }

        @Override
        public void snapshotIsDue(String space) {
            snapshots.request(space);
        }

        @Override
        public void snapshotIsNeeded(String space) {
            snapshots.require(space);
        }

        @Override
        public boolean servesClients() {
            return servesClients;
        }

        @Override
        public void replaced(String space, Replica before, Replica after) {
            listening.getOrDefault(space, List.of()).stream()
                    .distinct()
                    .forEach(each -> each.moveListeners(before, after));
        }

        @Override
        public boolean isLockedHere(Replica replica) {
            return Space.isLockedHere(replica);
        }

        @Override
        public LostChangesException loss(String space, LostChangesException.Reason reason, ReplicaObjects copy) {
            return new LostChangesException(space, reason, copy);
        }

        @Override
        public LostChangesException lossByRestore(String space, ReplicaObjects copy) {
            return LostChangesException.afterRestore(space, copy);
        }
    }

    private final class Hints implements Store.Listener {

        @Override
        public void changed(String space, long tag, long writerOfIt) {
            spaces.reader.hint(space, tag, writerOfIt);
        }

        @Override
        public void signalled(String space, byte[] data) {
            if (space.equals(Secrets.SPACE)) {
                host.classes().doubt();
            }
            rights.signalled(space, data);
            host.signals().signalled(space, data);
        }

        @Override
        public void listening() {
            upkeep.pollNow();
        }
    }

    /** Keeps a space loaded for a listener. */
    Subscription keepOpen(Space space) {
        Caller.checkOutside("listening");
        Subscription pin = spaces.cache.pin(space.name());
        listening.compute(space.name(), (name, before) -> {
            List<Space> handles = before == null ? new CopyOnWriteArrayList<>() : before;
            handles.add(space);
            return handles;
        });
        return () -> {
            listening.computeIfPresent(
                    space.name(), (name, handles) -> handles.remove(space) && handles.isEmpty() ? null : handles);
            pin.close();
        };
    }

    /** Waits until all changes are stored, and gives the identity back. */
    void close() {
        Caller.checkOutside("closing");
        edits.close(settings.patience());
        closeListeners.close();
        if (spaces.beginClosing()) {
            closing = Thread.currentThread();
            try {
                storeAndStop();
            } finally {
                closed.complete(null);
            }
        } else if (closing != Thread.currentThread() && !spaces.isInCallback()) {
            closed.join(); // each wait of the first call has a limit
        }
    }

    private void storeAndStop() {
        CompletableFuture<Void> disconnected = disconnect();
        boolean wasInterrupted =
                Thread.interrupted(); // as at the end of many services; the changes are stored all the same
        boolean isSettled = false;
        try {
            if (dueSpaces != null) {
                dueSpaces.finish();
            }
            spaces.await(disconnected);
            LostChangesException loss = spaces.storeAll();
            isSettled = true;
            threads.finishSnapshots(settings.patience());
            if (loss != null) {
                throw loss;
            }
        } finally {
            try {
                stop(isSettled && !spaces.isStoreStalled());
            } finally {
                spaces.awaitReports();
                if (wasInterrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    private CompletableFuture<Void> disconnect() {
        return client == null ? CompletableFuture.completedFuture(null) : client.close();
    }

    /** Stops at once, and leaves the lease to expire. */
    void abandon() {
        edits.close(Duration.ZERO);
        closeListeners.close();
        if (spaces.beginClosing()) {
            closed.complete(null);
            var unused = disconnect();
            stop(false);
        }
    }

    private void stop(boolean releases) {
        diagnostics.close();
        if (dueSpaces != null) {
            dueSpaces.stop();
        }
        spaces.stop();
        Store.Lease last = leases.close();
        try (store) {
            spaces.close();
            hints.close();
            threads.close();
            if (releases) {
                Leases.release(last);
            }
        }
    }
}
