// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.lease.HeldLease;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.lease.OwnCommits;
import org.crdt4j.spaces.log.AuthorMarks;
import org.crdt4j.spaces.log.DeadlineMarks;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Writes changes to the store and renews the lease. A commit begins as soon as there is a change, and takes all that were made during the
 * previous one, of all spaces. Runs in its own thread, which all spaces need, so it calls no code of the application: no codec, type or clock.
 */
public final class Writer implements Runnable {

    private static final int MAX_SPACES = 500;
    private static final int MAX_BYTES = 8 << 20;
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /* After a failover, the first attempts may get connections to the former primary. */
    private static final int LAST_RENEWAL_ATTEMPTS = 3;

    private record Packed(LoadedSpace loaded, Unconfirmed.Batch batch, long bytes, int checksum) {}

    private record Doubt(HeldLease held, String space, Store.Head known) {}

    /** One commit. An element without changes only asks for the head of its space. */
    private static final class Commit {
        final Map<String, Store.Append> appends = new LinkedHashMap<>();
        final List<Packed> packed = new ArrayList<>();
        final List<LoadedSpace> asking = new ArrayList<>(0);
        boolean lacksADeadline;

        void askForHead(String space, int generation) {
            appends.put(space, new Store.Append(space, generation, List.of()));
        }
    }

    /** Says in which spaces a commit also marks its authors. */
    public final AuthorMarks authorMarks = new AuthorMarks();

    private final String processName;
    private final Leases leases;
    private final Cache<String, LoadedSpace> cache;
    private final @Nullable DeadlineMarks deadlines;
    private final Diagnostics diagnostics;
    private final Consumer<String> refresh;
    private final long renewalNanos;

    /* No other lock is taken under the monitor. */
    @GuardedBy("this")
    private final Set<LoadedSpace> due = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Map<String, Doubt> doubts = new HashMap<>();

    @GuardedBy("this")
    private boolean isClosed;

    @GuardedBy("this")
    private int lastRenewalAttemptsLeft;

    private final CompletableFuture<Void> lastRenewal = new CompletableFuture<>();

    /* After a failure, commits begin with one space again, so that one which the store refuses does not hold up the others. */
    private int spacesAtOnce = MAX_SPACES;
    private long pauseNanos = MIN_PAUSE_NANOS;
    private long renewAt;

    /** Creates the writer. {@code refresh} asks for a space to be read again soon, or replaced if it is stale. */
    Writer(
            Settings settings,
            Leases leases,
            Cache<String, LoadedSpace> cache,
            @Nullable DeadlineMarks deadlines,
            Diagnostics diagnostics,
            Consumer<String> refresh) {
        processName = settings.name();
        this.leases = leases;
        this.cache = cache;
        this.deadlines = deadlines;
        this.diagnostics = diagnostics;
        this.refresh = refresh;
        renewalNanos = settings.lease().toNanos() / 4;
        renewAt = System.nanoTime() + renewalNanos;
    }

    synchronized void request(LoadedSpace loaded) {
        if (due.isEmpty()) { // first, since a set may lack heap after it has taken an element
            notifyAll();
        }
        due.add(loaded);
    }

    /**
     * Finds out whether a log still has a head that a later read lacked. If it has, that read has only lagged. Otherwise the store was restored
     * without noticing it, and the lease is given up.
     */
    public synchronized void verify(HeldLease held, String space, Store.Head known) {
        doubts.put(space, new Doubt(held, space, known));
        notifyAll();
    }

    /** Renews the lease before closing, which shows whether the store was restored. The future completes also if the attempts have failed. */
    synchronized CompletableFuture<Void> renewLast() {
        lastRenewalAttemptsLeft = LAST_RENEWAL_ATTEMPTS;
        notifyAll();
        return lastRenewal;
    }

    private synchronized boolean isLastRenewalDue() {
        return lastRenewalAttemptsLeft > 0;
    }

    private synchronized void lastRenewalTried(boolean isAnswered) {
        lastRenewalAttemptsLeft = isAnswered ? 0 : lastRenewalAttemptsLeft - 1;
        if (lastRenewalAttemptsLeft == 0) {
            lastRenewal.complete(null);
        }
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    @Override
    public void run() {
        while (awaitWork()) {
            boolean isLastRenewal = isLastRenewalDue();
            if (isLastRenewal) {
                renewAt = System.nanoTime();
            }
            boolean isAnswered = commit();
            if (isLastRenewal) {
                lastRenewalTried(isAnswered);
            }
            if (!isAnswered) {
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
            spacesAtOnce = 1;
            renewAt = System.nanoTime(); // only a commit ends the failure, also if the changes are dropped meanwhile
            diagnostics.commitFailed(failure);
            taken.forEach(this::request);
            return false;
        }
    }

    public synchronized boolean hasWork() {
        return !due.isEmpty() || !doubts.isEmpty();
    }

    private synchronized boolean awaitWork() {
        while (!isClosed && !hasWork() && !isLastRenewalDue() && renewAt - System.nanoTime() > 0) {
            waitUntil(renewAt);
        }
        return !isClosed;
    }

    private synchronized void pause() {
        long end = System.nanoTime() + Math.min(pauseNanos, renewalNanos);
        pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE_NANOS);
        while (!isClosed && !isLastRenewalDue() && end - System.nanoTime() > 0) {
            waitUntil(end);
        }
    }

    @GuardedBy("this")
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
        Commit commit = new Commit();
        List<Doubt> open = doubtsUnder(held);
        open.forEach(doubt -> commit.askForHead(doubt.space, doubt.known.generation()));
        taken.forEach(loaded -> add(loaded, held, commit));
        if (commit.appends.isEmpty() && renewAt - System.nanoTime() > 0) {
            return;
        }
        try {
            HeldLease.Moment begun = HeldLease.Moment.now();
            List<Store.Append> batch = List.copyOf(commit.appends.values());
            Map<String, Store.Head> heads = deadlines == null || commit.lacksADeadline
                    ? held.lease.append(batch)
                    : held.lease.append(batch, deadlines.stamp);
            committed(commit, heads);
            held.renewed(begun);
            renewAt = begun.nanos() + renewalNanos;
            if (open.stream().anyMatch(doubt -> hasGoneBack(doubt.known, heads.get(doubt.space)))) {
                fence(held, held::endByLostCommits, "the log of a space has gone back");
                held.lease.release();
            }
        } catch (FencedException fenced) {
            fence(held, fenced.restored() ? held::endByRestore : held::end, String.valueOf(fenced.getMessage()));
            taken.forEach(this::replace); // one that is still being loaded is not in the cache
        }
        forget(open);
    }

    private static boolean hasGoneBack(Store.Head known, Store.@Nullable Head now) {
        return now == null || LogRead.hasGoneBack(known, now);
    }

    private void add(LoadedSpace loaded, HeldLease held, Commit commit) {
        Unconfirmed.Batch batch = loaded.unconfirmed.batch();
        if (loaded.lease() != held || loaded.isStale()) {
            replace(loaded);
        } else if (batch == null) {
            return;
        } else if (commit.appends.containsKey(loaded.name())) {
            request(loaded); // a commit can have each space only once
        } else if (loaded.needsHeadFor(batch)) {
            commit.askForHead(loaded.name(), loaded.generation().number());
            commit.asking.add(loaded);
        } else if (loaded.mayStore(batch)) { // otherwise it asks again when it has been read
            pack(loaded, batch, commit);
            commit.lacksADeadline |= !loaded.storesDeadline();
        }
    }

    private void pack(LoadedSpace loaded, Unconfirmed.Batch batch, Commit commit) {
        List<Store.Change> changes = new ArrayList<>(1);
        long bytes = 0;
        for (Unconfirmed.Run run : batch.runs()) {
            List<byte[]> joined = loaded.toStore(run.messages());
            bytes += Replay.size(joined);
            String author = Objects.requireNonNullElse(run.author(), processName);
            changes.add(new Store.Change(author, Entries.pack(joined)));
        }
        int checksum = OwnCommits.checksum(changes.get(changes.size() - 1).data());
        commit.packed.add(new Packed(loaded, batch, bytes, checksum));
        Map<String, byte[]> marks = loaded.beginCommit(batch);
        batch.authors().forEach(author -> authorMarks.addTo(marks, loaded.name(), author));
        commit.appends.put(
                loaded.name(),
                new Store.Append(loaded.name(), loaded.generation().number(), changes, marks));
    }

    private void committed(Commit commit, Map<String, Store.Head> heads) {
        diagnostics.committed(!commit.packed.isEmpty());
        spacesAtOnce = Math.min(MAX_SPACES, 2 * spacesAtOnce);
        for (Packed each : commit.packed) {
            Store.Head head = heads.get(each.loaded.name());
            if (head == null) {
                deleted(each.loaded);
            } else if (!each.loaded.endCommit(each.batch, each.bytes, each.checksum, head)
                    || each.loaded.hasStopped()) {
                refresh.accept(each.loaded.name());
            }
        }
        for (LoadedSpace loaded : commit.asking) {
            Store.Head head = heads.get(loaded.name());
            if (head == null) {
                deleted(loaded);
            } else if (loaded.headIs(head)) {
                request(loaded);
            } else {
                refresh.accept(loaded.name());
            }
        }
    }

    private void deleted(LoadedSpace loaded) {
        loaded.end(Reason.DELETED);
        replace(loaded);
    }

    private void fence(HeldLease held, Runnable end, String reason) {
        Set<String> loadedBefore = loadedBeforeRestore(held);
        end.run();
        try {
            diagnostics.fenced(reason);
            reportLostCommits(held, loadedBefore);
        } catch (Error failure) { // the lease has ended, so nothing repeats this
            diagnostics.leftHalfDone(failure);
            throw failure;
        }
        for (LoadedSpace loaded : cache.values()) {
            if (loaded.lease() == held) {
                replace(loaded);
            }
        }
    }

    /* The loaded spaces are stored again, or report their own loss. */
    private void reportLostCommits(HeldLease held, Set<String> loadedBefore) {
        Map<Boolean, List<String>> byBeingLoaded =
                held.afterRestore().lost().stream().collect(Collectors.partitioningBy(loadedBefore::contains));
        diagnostics.lostCommitsOfLoaded(byBeingLoaded.getOrDefault(true, List.of()));
        diagnostics.lostCommitsOfUnloaded(byBeingLoaded.getOrDefault(false, List.of()));
    }

    /* Returns the loaded spaces that have all commits of a lease. Once it has ended, other threads replace them. */
    private Set<String> loadedBeforeRestore(HeldLease held) {
        return cache.values().stream()
                .filter(loaded -> loaded.lease() == held && loaded.wasReadBeforeRestore())
                .map(LoadedSpace::name)
                .collect(Collectors.toSet());
    }

    private void replace(LoadedSpace loaded) {
        if (!loaded.awaitsSuccessor() && !loaded.isHandedOver()) {
            loaded.end(Reason.FENCED);
        }
        refresh.accept(loaded.name());
    }

    private synchronized List<Doubt> doubtsUnder(HeldLease held) {
        doubts.values().removeIf(doubt -> doubt.held != held);
        return List.copyOf(doubts.values());
    }

    private synchronized void forget(List<Doubt> settled) {
        for (Doubt doubt : settled) {
            doubts.remove(doubt.space, doubt);
        }
    }
}
