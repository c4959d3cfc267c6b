// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.history.Archive;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/** Wires the parts of open spaces, starts them and ends them. Thread-safe. */
final class Engine {

    /* Clients get a change as it was made while it is among these, and otherwise the object that it has changed. */
    private static final int RECENT_EVENT_BYTES = 64 << 10;

    final Settings settings;
    final Store store;
    final Leases leases;
    final Threads threads;
    final Monitor monitor;
    final Cache<String, Resident> cache;
    final Writer writer;
    final Reader reader;
    final Snapshots snapshots;
    final Archive archive;
    final Upkeep upkeep;
    final Givers givers;
    final Signals signals;

    /** Null unless these spaces are a client. */
    final @Nullable ClientHost remote;

    volatile boolean servesClients;

    /* The handles through which listeners have subscribed, once for each listener. */
    private final Map<String, List<Space>> listening = new ConcurrentHashMap<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile Store.Subscription hints = () -> {};

    Engine(Settings settings, Store store, ClientHost.@Nullable Remote server, Threads threads) {
        this.settings = settings;
        this.store = store;
        leases = new Leases(store, settings.lease());
        this.threads = threads;
        monitor = new Monitor(settings.onLost(), threads.listeners);
        cache = new Cache<>(
                new Cache.Limits(settings.idle(), Integer.MAX_VALUE, settings.memory(), settings.patience()),
                new Residents());
        writer = new Writer(this, settings.lease());
        reader = new Reader(this);
        snapshots = new Snapshots(this);
        archive = new Archive(new HistoryHost(this), settings.history());
        upkeep = new Upkeep(this);
        givers = new Givers(this);
        signals = new Signals(this);
        remote = server == null ? null : new ClientHost(this, server);
    }

    void start() {
        if (remote == null) { // now, so that every backup has it, also one from before the first endpoint
            byte[] unused = Secrets.receiptKey(store);
        }
        threads.start("writer", writer);
        upkeep.start();
        connect();
    }

    /** Begins to listen to the store, and to the server of a client. */
    void connect() {
        hints = store.listen(new Hints());
        if (remote != null) {
            remote.client.start();
        }
    }

    /** Returns the builder of the replica of a loaded space. */
    ReplicaBuilder replica(String space) {
        ReplicaBuilder builder = settings.replica(space, remote != null || servesClients ? RECENT_EVENT_BYTES : 0);
        return remote == null ? builder : remote.configure(builder, space);
    }

    /** Returns the identity under which this process writes a space. */
    ReplicaId identity(Tenure tenure, String space, int generation) {
        ReplicaId leased = Tenure.identity(tenure.lease.identity(), space, generation);
        return remote == null ? leased : remote.device.identity(space, leased.id());
    }

    private final class Residents implements Cache.Source<String, Resident> {

        @Override
        public Resident create(String space) {
            return new Resident(Engine.this, space);
        }

        @Override
        public void load(Resident resident, @Nullable Resident before, Runnable admit) {
            resident.load(before, admit);
            monitor.loads.increment();
        }

        @Override
        public void replaced(Resident before, Resident after) {
            listening.getOrDefault(after.name, List.of()).stream()
                    .distinct()
                    .forEach(space -> space.moveListeners(before.replica, after.replica));
        }

        @Override
        public RuntimeException full() {
            Throwable cause = monitor.writeFailure();
            return cause != null
                    ? new StoreException("the memory is full of changes that the store has not confirmed", cause)
                    : new IllegalStateException("the spaces that are in use or have listeners fill the "
                            + settings.memory() + " bytes of memory: close listeners, or allow more with memory(...)");
        }

        @Override
        public RuntimeException closed() {
            return Engine.closed();
        }
    }

    private final class Hints implements Store.Listener {

        @Override
        public void changed(String space, long tag, long writerOfIt) {
            reader.hint(space, tag, writerOfIt);
        }

        @Override
        public void signalled(String space, byte[] data) {
            givers.signalled(space, data);
            signals.signalled(space, data);
        }

        @Override
        public void listening() {
            upkeep.pollNow();
        }
    }

    static IllegalStateException closed() {
        return new IllegalStateException("the spaces are closed: open them again");
    }

    /** Returns the store, for a call of the application. */
    Store openStore() {
        if (isClosed.get()) {
            throw closed();
        }
        return store;
    }

    /** Keeps a space loaded for a listener. */
    Subscription keepOpen(Space space) {
        Caller.checkOutside("listening");
        Subscription pin = cache.pin(space.name());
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

    /** Waits for a confirmation, for as long as the patience lasts. */
    void await(CompletableFuture<Void> confirmation) {
        try {
            confirmation.get(settings.patience().toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failure);
        } catch (TimeoutException late) {
            Throwable cause = monitor.writeFailure();
            throw new StoreException(
                    "the store has not confirmed the changes within " + settings.patience(),
                    cause == null ? late : cause);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted before the store confirmed the changes", interruption);
        }
    }

    SpacesStats stats() {
        List<Resident> loaded = cache.values();
        return new SpacesStats(
                loaded.size(),
                cache.bytes(),
                (int) loaded.stream()
                        .filter(each -> !each.unconfirmed.isEmpty())
                        .count(),
                (int) loaded.stream().filter(Resident::isBehind).count(),
                monitor.writeFailure() == null,
                monitor.loads.sum(),
                monitor.commits.sum(),
                monitor.snapshots.sum(),
                monitor.failures.get(),
                monitor.fences.sum(),
                monitor.losses.sum());
    }

    /** Waits until all changes are stored, and gives the identity back. */
    void close() {
        Caller.checkOutside("closing");
        if (isClosed.getAndSet(true)) {
            return;
        }
        CompletableFuture<Void> disconnected = disconnect();
        boolean wasInterrupted =
                Thread.interrupted(); // as at the end of many services; the changes are stored all the same
        boolean isStored = false;
        try {
            await(disconnected);
            await(allConfirmed()); // while spaces can still be replaced, as after a failover
            monitor.ignoreFailures(); // background work is refused from now on
            cache.refuseUses();
            cache.values().forEach(Engine::expireLast);
            await(allConfirmed());
            isStored = true;
            threads.finishSnapshots(settings.patience());
        } finally {
            stop(isStored);
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /* The cache refuses uses by now, so the space cannot be held. */
    private static void expireLast(Resident resident) {
        try {
            resident.expire();
        } catch (IllegalStateException unloadedMeanwhile) {
            // Unloading has done the same.
        }
    }

    private CompletableFuture<Void> disconnect() {
        return remote == null ? CompletableFuture.completedFuture(null) : remote.client.close();
    }

    /* Changes that were dropped earlier are reported to onLost only. */
    private CompletableFuture<Void> allConfirmed() {
        return CompletableFuture.allOf(cache.values().stream()
                .filter(resident -> !resident.isStale() || resident.awaitsSuccessor())
                .map(Resident::confirmation)
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Stops at once, and leaves the lease to expire. */
    void abandon() {
        if (!isClosed.getAndSet(true)) {
            var unused = disconnect();
            stop(false);
        }
    }

    private void stop(boolean releases) {
        monitor.close();
        writer.close();
        cache.values().forEach(resident -> resident.end(Reason.CLOSED));
        Store.Lease last = leases.close();
        try (store) {
            cache.close();
            hints.close();
            threads.close();
            if (releases) {
                release(last);
            }
        }
    }

    /** Gives an identity back if the store answers. */
    static void release(Store.Lease lease) {
        try {
            lease.release();
        } catch (StoreException unreachable) { // then it expires
        }
    }
}
