// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.host;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.history.Archive;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.loaded.Caller;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.memory.Share;
import org.crdt4j.spaces.memory.UploadShares;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.snapshot.ClientsMark;
import org.crdt4j.spaces.snapshot.TemporaryReplicas;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.threads.Threads;
import org.jspecify.annotations.Nullable;

/** The one facade of open spaces for the parts that build on them: the server, the client, the history and the editors. Thread-safe. */
public final class SpaceHost implements Archive.Host {

    private final Settings settings;
    private final Store store;
    private final Leases leases;
    private final LoadedSpaces spaces;
    private final Threads threads;
    private final Signals signals;
    private final TemporaryReplicas copies;
    private final StoredClasses classes;

    public SpaceHost(
            Settings settings, Store store, Leases leases, LoadedSpaces spaces, Threads threads, Signals signals) {
        this.settings = settings;
        this.store = store;
        this.leases = leases;
        this.spaces = spaces;
        this.threads = threads;
        this.signals = signals;
        copies = new TemporaryReplicas(settings);
        classes = new StoredClasses(settings, store, leases);
    }

    public Settings settings() {
        return settings;
    }

    @Override
    public boolean isClient() {
        return settings.isClient();
    }

    public Threads threads() {
        return threads;
    }

    public StoredClasses classes() {
        return classes;
    }

    public Share largeEncodings() {
        return spaces.largeEncodings;
    }

    public UploadShares uploads() {
        return spaces.uploads;
    }

    /** Unloads idle spaces if they and an upload that needs some heap do not fit together. */
    public void makeRoomForUpload(long heapBytes) {
        spaces.cache.shrinkTo(spaces.budget.memoryBesideUpload(heapBytes));
    }

    public Signals signals() {
        return signals;
    }

    /** Returns the store, or throws once closing has begun. */
    @Override
    public Store store() {
        return spaces.openStore();
    }

    /** Returns the store of a client's device. Unlike {@link #store} it is available during closing, when the client saves its state. */
    public Store deviceStore() {
        return store;
    }

    /** Runs code on a space, which is loaded if necessary. The code must not keep the space. */
    public <R> R use(String space, Function<? super LoadedSpace, ? extends R> code) {
        return spaces.use(space, code);
    }

    /** Loads a space with all that the store has now, and keeps that copy in memory until it is {@linkplain #release released}. */
    public LoadedSpace acquire(String space) {
        spaces.reader.refresh(space);
        LoadedSpace loaded = spaces.cache.acquire(space);
        try {
            loaded.open();
            return loaded;
        } catch (RuntimeException | Error failure) {
            spaces.cache.release(loaded);
            throw failure;
        }
    }

    /** Makes the writer commit soon. If the lease of a space has ended, this process then takes another one and loads the space again. */
    public void verifyLease(LoadedSpace loaded) {
        spaces.writer.verify(loaded.lease(), loaded.name(), loaded.head());
    }

    /** Whether a space is in memory now. */
    public boolean isLoaded(String space) {
        return spaces.cache.peek(space) != null;
    }

    /** Returns the copy of a space that is in memory now, or null. It is not held, and may be stale. */
    public @Nullable LoadedSpace peek(String space) {
        return spaces.cache.peek(space);
    }

    /** Whether a thread is using a space now. That may be code of the application, which can keep its lock for any time. */
    public boolean isInUse(String space) {
        LoadedSpace loaded = spaces.cache.peek(space);
        return loaded != null && loaded.isUsed();
    }

    /** Ends an {@link #acquire}. The space is unloaded within a second, unless it is used otherwise. */
    public void release(LoadedSpace loaded) {
        spaces.cache.releaseIdle(loaded);
    }

    /** Applies what the store has now, if the space is loaded, unless its head has a tag that is known to be the latest. */
    public void refresh(String space, @Nullable Long latestTag) {
        LoadedSpace loaded = spaces.cache.peek(space);
        if (latestTag == null || loaded == null || !loaded.isAt(latestTag)) {
            spaces.reader.refresh(space);
        }
    }

    /** Like {@link #refresh}, but later and on another thread. */
    public void refreshSoon(String space) {
        spaces.reader.request(space);
    }

    /** Calls a listener with the name of each space that was loaded again in place of a stale copy. It must not block. */
    public Subscription onReplaced(Consumer<String> listener) {
        return spaces.onReplaced(listener);
    }

    /** Whether the memory allows a space to take more data from a remote user. */
    public boolean hasRoomFor(LoadedSpace loaded) {
        return spaces.hasRoomFor(loaded);
    }

    /** Waits for a confirmation, and throws if it fails or takes longer than the patience. */
    public void await(CompletableFuture<Void> confirmation) {
        spaces.await(confirmation);
    }

    /** Runs code of the application, and returns a future that completes when the logs have its changes. */
    public CompletableFuture<Void> confirm(String space, Runnable changes) {
        return spaces.confirmInLog(space, Objects.requireNonNull(changes, "changes"));
    }

    /** Throws if the calling thread holds the lock of a space, and so must not wait for another thread. */
    public void checkMayWait(String action) {
        Caller.checkOutside(action);
    }

    /** Records that a client has a space, and may come back with changes after any time. */
    public void expectLateChanges(LoadedSpace loaded) {
        if (!loaded.hasClients) {
            ClientsMark.set(store, loaded.name(), loaded.generation().number());
            loaded.hasClients = true;
        }
    }

    /** Writes marks in one commit. */
    public void save(List<Store.Append> marks) {
        try {
            leases.current().lease.append(marks);
        } catch (FencedException fenced) {
            throw new StoreException("another process has taken the replica ID of this one", fenced);
        }
    }

    @Override
    public Replica replicaOf(String space, Store.Log log) {
        return copies.replicaOf(space, new LogRead(log, space, 0));
    }

    @Override
    public byte[] stateOf(String space, Store.Log log) {
        return Entries.pack(copies.stateOf(space, new LogRead(log, space, 0)));
    }

    @Override
    public List<byte[]> messagesIn(byte[] data) {
        return Entries.unpack(data);
    }

    @Override
    public void awaitStored(String space) {
        Caller.checkOutside("the history");
        spaces.await(spaces.confirm(space, () -> {}));
    }

    @Override
    public void change(String space, Consumer<Replica> change) {
        Caller.checkOutside("refresh");
        spaces.reader.refresh(space);
        spaces.await(spaces.confirm(
                space,
                () -> spaces.use(space, loaded -> {
                    change.accept(loaded.replica());
                    return true;
                })));
    }
}
