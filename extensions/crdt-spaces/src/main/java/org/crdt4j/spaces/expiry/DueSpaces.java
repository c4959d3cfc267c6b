// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.expiry;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.log.DeadlineMarks;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.Jobs;

/** Finds the spaces whose deadline has come, and visits them while this process has the turn. Thread-safe. */
public final class DueSpaces {

    private static final int PAGE = 500;
    private static final int AT_ONCE = 4;

    /* A visit may wait for a long update or a codec. The round then goes on without it, unless too many wait. */
    private static final long VISIT_MILLIS = TimeUnit.SECONDS.toMillis(1);
    private static final int MOST_WAITING = 64;

    private static final long CLOSING_MILLIS = TimeUnit.SECONDS.toMillis(5);

    /** A space, and the marks of the settings under which it is due. */
    private record Due(String space, DeadlineMarks marks) {}

    private final Store store;
    private final LoadedSpaces spaces;
    private final DeadlineMarks marks;
    private final Executor executor;
    private final Diagnostics diagnostics;
    private final Inspection inspection;
    private final KnownSettings known;
    private final Map<String, CompletableFuture<Void>> visits = new ConcurrentHashMap<>();
    private final Jobs rounds;

    /* used by one round at a time */
    private final Turn turn;
    private final OtherStamps others;

    private volatile CompletableFuture<Void> turnEnded = CompletableFuture.completedFuture(null);
    private volatile boolean isStopped;

    /** Creates the visitor. The executor must have no limit, since a round waits for its visits. */
    public DueSpaces(
            Store store,
            LoadedSpaces spaces,
            DeadlineMarks marks,
            List<String> takenOverPrefixes,
            Executor executor,
            Diagnostics diagnostics) {
        this.store = store;
        this.spaces = spaces;
        this.marks = marks;
        this.executor = executor;
        this.diagnostics = diagnostics;
        TakeOverAdvice advice = new TakeOverAdvice(store, marks);
        known = new KnownSettings(store, marks.settings);
        others = new OtherStamps(store, marks, known, advice);
        inspection = new Inspection(store, marks, advice);
        turn = new Turn(store, marks.stamp, takenOverPrefixes);
        rounds = new Jobs(
                executor,
                all -> round(System::currentTimeMillis),
                failure -> diagnostics.failed("the spaces whose data expires cannot be found now", failure));
    }

    /** Stores the settings of this process, so that one with other settings can serve its deadlines. Must precede the first commit. */
    public void storeSettings() {
        known.add(marks.settings);
    }

    /** Starts a round in the background, unless one is under way. */
    public void request() {
        if (rounds.isIdle()) {
            rounds.request("");
        }
    }

    /**
     * Visits the spaces that are due. Without work, this is one query for each stamp that it serves.
     *
     * @param time the clock for turns and inspections
     */
    public void round(LongSupplier time) {
        if (!isStopped) {
            others.searchIfDue(time.getAsLong());
        }
        boolean hasDue = !isStopped && !next(1).isEmpty();
        if (isStopped || (!hasDue && !turn.isInspectionDue(time.getAsLong()))) {
            return;
        }
        boolean isFree = turn.read(time.getAsLong());
        boolean inspects = turn.isInspectionDue(time.getAsLong());
        if (!isFree || (!hasDue && !inspects)) {
            return;
        }
        turnEnded = new CompletableFuture<>();
        try {
            if (!isStopped && turn.take(time.getAsLong())) {
                useTurn(inspects, time);
            }
        } finally {
            turnEnded.complete(null);
        }
    }

    private void useTurn(boolean inspects, LongSupplier time) {
        try {
            if (inspects) {
                inspection.step(turn, time.getAsLong());
            }
            long end = time.getAsLong()
                    + Turn.MILLIS; // so that a steady stream of visits does not keep the inspection from running
            List<Due> page;
            do {
                page = next(PAGE);
            } while (visitAll(page, time) && page.size() >= PAGE && time.getAsLong() < end);
        } finally {
            turn.end();
        }
    }

    private List<Due> next(int limitOfEachStamp) {
        List<Due> due = new ArrayList<>(dueBy(marks.now(), marks, limitOfEachStamp));
        others.served()
                .forEach(other -> due.addAll(dueBy(marks.now() - OtherStamps.GRACE_MILLIS, other, limitOfEachStamp)));
        return due;
    }

    private List<Due> dueBy(long millis, DeadlineMarks stored, int limit) {
        return DeadlineMarks.between(store, stored.stamp, 0, millis, limit).stream()
                .map(each -> new Due(each.mark().space(), stored))
                .toList();
    }

    /* Returns whether the round may go on. A space has one visit at a time. */
    private boolean visitAll(List<Due> page, LongSupplier time) {
        Set<String> taken = new HashSet<>(visits.keySet());
        List<Due> due = page.stream().filter(each -> taken.add(each.space)).toList();
        for (int from = 0; from < due.size(); from += AT_ONCE) {
            if (isStopped || visits.size() >= MOST_WAITING || !turn.keep(time.getAsLong())) {
                return false;
            }
            await(
                    due.subList(from, Math.min(due.size(), from + AT_ONCE)).stream()
                            .map(this::begin)
                            .toList(),
                    VISIT_MILLIS);
        }
        return !due.isEmpty();
    }

    private CompletableFuture<Void> begin(Due due) {
        String space = due.space;
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Runnable visit = () -> {
            try {
                if (!isStopped) {
                    new Visit(store, spaces, known, marks.settings, due.marks, space).run();
                }
            } catch (RuntimeException | Error failure) {
                diagnostics.failed("what has expired in space '" + space + "' cannot be removed now", failure);
            } finally {
                visits.remove(space);
                ended.complete(null);
            }
        };
        try {
            visits.put(space, ended);
            executor.execute(visit);
        } catch (Error noHeap) { // the space would never be visited again
            visits.remove(space);
            throw noHeap;
        }
        return ended;
    }

    private static void await(List<CompletableFuture<Void>> work, long millis) {
        try {
            CompletableFuture.allOf(work.toArray(CompletableFuture<?>[]::new)).get(millis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException late) {
            Diagnostics.LOGGER.log(Level.DEBUG, "the visit of a space takes long, and goes on in the background", late);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether no visit is under way. */
    public boolean isIdle() {
        return visits.isEmpty();
    }

    /** Begins no further visits. */
    public void stop() {
        isStopped = true;
    }

    /** Stops, and waits briefly for the visits and the turn to end. So their changes are stored, and the next process need not wait. */
    public void finish() {
        stop();
        List<CompletableFuture<Void>> work = new ArrayList<>(visits.values());
        work.add(turnEnded);
        await(work, CLOSING_MILLIS);
    }
}
