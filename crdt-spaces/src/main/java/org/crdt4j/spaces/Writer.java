// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Writes changes to the store and renews the lease. A commit begins as soon as there is a change, and takes all that were made during the
 * previous one, of all spaces. Runs in its own thread.
 */
final class Writer implements Runnable {

    private static final int MAX_SPACES = 500;
    private static final int MAX_BYTES = 8 << 20;
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Flight(Resident resident, Unconfirmed.Batch batch, long bytes) {}

    private final Engine engine;
    private final long renewalNanos;

    /* guarded by this */
    private final Set<Resident> due = new LinkedHashSet<>();
    private boolean isClosed;
    private @Nullable Tenure suspect;

    /* After a failure, commits begin with one space again, so that one which the store refuses does not hold up the others. */
    private int spacesAtOnce = MAX_SPACES;
    private long pauseNanos = MIN_PAUSE_NANOS;
    private long renewAt;

    Writer(Engine engine, Duration lease) {
        this.engine = engine;
        renewalNanos = lease.toNanos() / 4;
        renewAt = System.nanoTime() + renewalNanos;
    }

    synchronized void request(Resident resident) {
        if (due.add(resident) && due.size() == 1) {
            notifyAll();
        }
    }

    /** Gives up a lease under which a log has gone back. It is renewed first, so that the store notices a restore. */
    synchronized void distrust(Tenure tenure) {
        suspect = tenure;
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
    void step() {
        renewAt = System.nanoTime();
        boolean unused = commit();
    }

    private boolean commit() {
        List<Resident> taken = take();
        try {
            write(taken);
            pauseNanos = MIN_PAUSE_NANOS;
            return true;
        } catch (RuntimeException | Error failure) { // the commit is in doubt, and is repeated
            engine.monitor.commitFailed(failure);
            taken.forEach(this::request);
            spacesAtOnce = 1;
            return false;
        }
    }

    synchronized boolean hasWork() {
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

    private synchronized List<Resident> take() {
        List<Resident> taken = new ArrayList<>();
        long bytes = 0;
        Iterator<Resident> waiting = due.iterator();
        while (waiting.hasNext() && taken.size() < spacesAtOnce && bytes < MAX_BYTES) {
            Resident next = waiting.next();
            waiting.remove();
            taken.add(next);
            bytes += next.unconfirmed.bytes();
        }
        return taken;
    }

    private void write(List<Resident> taken) {
        Tenure tenure = engine.leases.current();
        List<Flight> flights = new ArrayList<>(taken.size());
        List<Store.Append> appends = new ArrayList<>(taken.size());
        Set<String> names = new HashSet<>();
        for (Resident resident : taken) {
            Unconfirmed.Batch batch = resident.unconfirmed.batch();
            if (resident.tenure() != tenure || resident.isStale()) {
                replace(resident);
            } else if (batch != null && !names.add(resident.name)) {
                request(resident); // the other one has ended meanwhile
            } else if (batch != null) {
                appends.add(pack(resident, batch, flights));
            }
        }
        Tenure distrusted = suspect();
        if (flights.isEmpty() && distrusted == null && renewAt - System.nanoTime() > 0) {
            return;
        }
        try {
            Tenure.Moment begun = Tenure.Moment.now();
            landed(flights, tenure.lease.append(appends));
            tenure.renewed(begun);
            renewAt = begun.nanos() + renewalNanos;
            if (distrusted == tenure) {
                fence(tenure, "the log of a space has gone back");
                tenure.lease.release();
            }
        } catch (FencedException fenced) {
            if (fenced.restored()) {
                tenure.endByRestore();
            }
            fence(tenure, String.valueOf(fenced.getMessage()));
            taken.forEach(this::replace); // one that is still being loaded is not in the cache
        }
        forget(distrusted);
    }

    private Store.Append pack(Resident resident, Unconfirmed.Batch batch, List<Flight> flights) {
        List<Store.Change> changes = new ArrayList<>(1);
        long bytes = 0;
        for (Unconfirmed.Run run : batch.runs()) {
            List<byte[]> joined = ReplicaLog.of(resident.replica).join(run.messages());
            bytes += Replay.size(joined);
            String author = Objects.requireNonNullElse(run.author(), engine.settings.name());
            changes.add(new Store.Change(author, Entries.pack(joined)));
        }
        flights.add(new Flight(resident, batch, bytes));
        Map<String, byte[]> marks =
                engine.remote == null ? Map.of() : engine.remote.client.marks(resident.name, resident.generation());
        return new Store.Append(resident.name, resident.generation(), changes, marks);
    }

    private void landed(List<Flight> flights, Map<String, Store.Head> heads) {
        engine.monitor.committed(!flights.isEmpty());
        spacesAtOnce = Math.min(MAX_SPACES, 2 * spacesAtOnce);
        for (Flight flight : flights) {
            Store.Head head = heads.get(flight.resident.name);
            if (head == null) {
                flight.resident.end(Reason.DELETED);
                replace(flight.resident);
            } else {
                flight.resident.stored(flight.batch, flight.bytes, head);
            }
        }
    }

    private void fence(Tenure tenure, String reason) {
        tenure.end();
        engine.monitor.fenced(reason);
        for (Resident resident : engine.cache.values()) {
            if (resident.tenure() == tenure) {
                replace(resident);
            }
        }
    }

    private void replace(Resident resident) {
        if (!resident.awaitsSuccessor() && !resident.isHandedOver()) {
            resident.end(Reason.FENCED);
        }
        engine.reader.request(resident.name);
    }

    private synchronized @Nullable Tenure suspect() {
        return suspect;
    }

    private synchronized void forget(@Nullable Tenure handled) {
        if (suspect == handled) {
            suspect = null;
        }
    }
}
