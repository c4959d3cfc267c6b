// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.lease.HeldLease;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Writes changes to the store and renews the lease. A commit begins as soon as there is a change, and takes all that were made during the
 * previous one, of all spaces. Runs in its own thread.
 */
public final class Writer implements Runnable {

    private static final int MAX_SPACES = 500;
    private static final int MAX_BYTES = 8 << 20;
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Flight(LoadedSpace loaded, Unconfirmed.Batch batch, long bytes) {}

    private final String processName;
    private final Leases leases;
    private final Cache<String, LoadedSpace> cache;
    private final Diagnostics diagnostics;
    private final Wiring wiring;
    private final Consumer<String> refresh;
    private final long renewalNanos;

    /* guarded by this */
    private final Set<LoadedSpace> due = new LinkedHashSet<>();
    private boolean isClosed;
    private @Nullable HeldLease suspect;

    /* After a failure, commits begin with one space again, so that one which the store refuses does not hold up the others. */
    private int spacesAtOnce = MAX_SPACES;
    private long pauseNanos = MIN_PAUSE_NANOS;
    private long renewAt;

    /** Creates the writer. {@code refresh} asks for a space to be read again soon, or replaced if it is stale. */
    Writer(
            Settings settings,
            Leases leases,
            Cache<String, LoadedSpace> cache,
            Diagnostics diagnostics,
            Wiring wiring,
            Consumer<String> refresh) {
        processName = settings.name();
        this.leases = leases;
        this.cache = cache;
        this.diagnostics = diagnostics;
        this.wiring = wiring;
        this.refresh = refresh;
        renewalNanos = settings.lease().toNanos() / 4;
        renewAt = System.nanoTime() + renewalNanos;
    }

    synchronized void request(LoadedSpace loaded) {
        if (due.add(loaded) && due.size() == 1) {
            notifyAll();
        }
    }

    /** Gives up a lease under which a log has gone back. It is renewed first, so that the store notices a restore. */
    synchronized void distrust(HeldLease held) {
        suspect = held;
        notifyAll();
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    @Override
    public void run() {
        while (awaitWork()) {
            if (!commit()) {
                pause();
            }
        }
    }

    /** Commits and renews now, for a caller that takes the place of the thread. */
    public void step() {
        renewAt = System.nanoTime();
        boolean unused = commit();
    }

    private boolean commit() {
        List<LoadedSpace> taken = take();
        try {
            write(taken);
            pauseNanos = MIN_PAUSE_NANOS;
            return true;
        } catch (RuntimeException | Error failure) { // the commit is in doubt, and is repeated
            diagnostics.commitFailed(failure);
            taken.forEach(this::request);
            spacesAtOnce = 1;
            return false;
        }
    }

    public synchronized boolean hasWork() {
        return !due.isEmpty() || suspect != null;
    }

    private synchronized boolean awaitWork() {
        while (!isClosed && !hasWork() && renewAt - System.nanoTime() > 0) {
            waitUntil(renewAt);
        }
        return !isClosed;
    }

    private synchronized void pause() {
        long end = System.nanoTime() + Math.min(pauseNanos, renewalNanos);
        pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE_NANOS);
        while (!isClosed && end - System.nanoTime() > 0) {
            waitUntil(end);
        }
    }

    private void waitUntil(long time) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, time - System.nanoTime());
        } catch (InterruptedException interruption) { // only close() ends this thread
        }
    }

    private synchronized List<LoadedSpace> take() {
        List<LoadedSpace> taken = new ArrayList<>();
        long bytes = 0;
        Iterator<LoadedSpace> waiting = due.iterator();
        while (waiting.hasNext() && taken.size() < spacesAtOnce && bytes < MAX_BYTES) {
            LoadedSpace next = waiting.next();
            waiting.remove();
            taken.add(next);
            bytes += next.unconfirmed.bytes();
        }
        return taken;
    }

    private void write(List<LoadedSpace> taken) {
        HeldLease held = leases.current();
        List<Flight> flights = new ArrayList<>(taken.size());
        List<Store.Append> appends = new ArrayList<>(taken.size());
        Set<String> names = new HashSet<>();
        for (LoadedSpace loaded : taken) {
            Unconfirmed.Batch batch = loaded.unconfirmed.batch();
            if (loaded.lease() != held || loaded.isStale()) {
                replace(loaded);
            } else if (batch != null && !names.add(loaded.name())) {
                request(loaded); // the other one has ended meanwhile
            } else if (batch != null) {
                appends.add(pack(loaded, batch, flights));
            }
        }
        HeldLease distrusted = suspect();
        if (flights.isEmpty() && distrusted == null && renewAt - System.nanoTime() > 0) {
            return;
        }
        try {
            HeldLease.Moment begun = HeldLease.Moment.now();
            landed(flights, held.lease.append(appends));
            held.renewed(begun);
            renewAt = begun.nanos() + renewalNanos;
            if (distrusted == held) {
                fence(held, "the log of a space has gone back");
                held.lease.release();
            }
        } catch (FencedException fenced) {
            if (fenced.restored()) {
                held.endByRestore();
            }
            fence(held, String.valueOf(fenced.getMessage()));
            taken.forEach(this::replace); // one that is still being loaded is not in the cache
        }
        forget(distrusted);
    }

    private Store.Append pack(LoadedSpace loaded, Unconfirmed.Batch batch, List<Flight> flights) {
        List<Store.Change> changes = new ArrayList<>(1);
        long bytes = 0;
        for (Unconfirmed.Run run : batch.runs()) {
            List<byte[]> joined = ReplicaLog.of(loaded.replica()).join(run.messages());
            bytes += Replay.size(joined);
            String author = Objects.requireNonNullElse(run.author(), processName);
            changes.add(new Store.Change(author, Entries.pack(joined)));
        }
        flights.add(new Flight(loaded, batch, bytes));
        Map<String, byte[]> marks = wiring.marks(loaded.name(), loaded.generation());
        return new Store.Append(loaded.name(), loaded.generation(), changes, marks);
    }

    private void landed(List<Flight> flights, Map<String, Store.Head> heads) {
        diagnostics.committed(!flights.isEmpty());
        spacesAtOnce = Math.min(MAX_SPACES, 2 * spacesAtOnce);
        for (Flight flight : flights) {
            Store.Head head = heads.get(flight.loaded.name());
            if (head == null) {
                flight.loaded.end(Reason.DELETED);
                replace(flight.loaded);
            } else if (!flight.loaded.stored(flight.batch, flight.bytes, head)) {
                refresh.accept(flight.loaded.name());
            }
        }
    }

    private void fence(HeldLease held, String reason) {
        held.end();
        diagnostics.fenced(reason);
        for (LoadedSpace loaded : cache.values()) {
            if (loaded.lease() == held) {
                replace(loaded);
            }
        }
    }

    private void replace(LoadedSpace loaded) {
        if (!loaded.awaitsSuccessor() && !loaded.isHandedOver()) {
            loaded.end(Reason.FENCED);
        }
        refresh.accept(loaded.name());
    }

    private synchronized @Nullable HeldLease suspect() {
        return suspect;
    }

    private synchronized void forget(@Nullable HeldLease handled) {
        if (suspect == handled) {
            suspect = null;
        }
    }
}
