// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncReport;
import org.crdt4j.spaces.sync.SyncStatus;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;
import org.jspecify.annotations.Nullable;

/** Sums the reports of all spaces up. An update costs the same for any number of spaces. Thread-safe. */
final class Overview {

    private static final List<State> BY_URGENCY =
            List.of(State.REFUSED, State.DENIED, State.OFFLINE, State.SENDING, State.RECEIVING);

    final Observed<SyncReport> report;
    private final RankedLock lock = new RankedLock(Rank.LEAF);

    /* Spaces that are STORED add nothing, and are left out. */
    @GuardedBy("lock")
    private final Map<String, SyncReport> bySpace = new HashMap<>();

    @GuardedBy("lock")
    private final Map<State, Map<String, SyncReport>> byState = new EnumMap<>(State.class);

    @GuardedBy("lock")
    private @Nullable SyncReason offline = Reasons.CONNECTING;

    @GuardedBy("lock")
    private long unsent;

    @GuardedBy("lock")
    private long unknown;

    @GuardedBy("lock")
    private long doneBytes;

    @GuardedBy("lock")
    private long totalBytes;

    @GuardedBy("lock")
    private int setAside;

    /* A new device has no spaces, which does not mean that it has all. */
    @GuardedBy("lock")
    private boolean hasMetServer;

    Overview(Executor callbacks) {
        report = new Observed<>(Track.report(State.OFFLINE, false, 0, 0, Reasons.CONNECTING, false, 0), callbacks);
    }

    /** Takes the report of a space; null if the space does not count. */
    void update(String space, @Nullable SyncReport next) {
        lock.lock();
        try {
            SyncReport before = bySpace.remove(space);
            if (before != null) {
                withState(before.state()).remove(space);
                add(before, -1);
            }
            if (next != null && next.state() != State.STORED) {
                bySpace.put(space, next);
                withState(next.state()).put(space, next);
                add(next, 1);
            }
            hasMetServer |= next != null && next.hasSynced();
            publish();
        } finally {
            lock.unlock();
        }
    }

    /** Takes the reason why no space can be synchronised; null if there is none. */
    void setOffline(@Nullable SyncReason reason) {
        lock.lock();
        try {
            offline = reason;
            hasMetServer |= reason == null;
            publish();
        } finally {
            lock.unlock();
        }
    }

    void setAside(int count) {
        lock.lock();
        try {
            setAside = count;
            publish();
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private Map<String, SyncReport> withState(State state) {
        return byState.computeIfAbsent(state, any -> new LinkedHashMap<>());
    }

    @GuardedBy("lock")
    private void add(SyncReport one, int sign) {
        SyncStatus status = one.status();
        unsent += status.hasUnsent() ? sign : 0;
        unknown += one.hasSynced() || one.state() == State.DENIED ? 0 : sign;
        doneBytes += sign * status.doneBytes();
        totalBytes += sign * status.totalBytes();
    }

    @GuardedBy("lock")
    private void publish() {
        State state = State.OFFLINE;
        SyncReason reason = offline;
        if (reason == null) {
            SyncReport first = mostUrgent();
            state = first == null ? State.STORED : first.state();
            reason = first == null ? null : first.reason().orElse(null);
        }
        boolean hasSynced = hasMetServer && unknown == 0;
        report.set(Track.report(state, unsent > 0, doneBytes, totalBytes, reason, hasSynced, setAside));
    }

    @GuardedBy("lock")
    private @Nullable SyncReport mostUrgent() {
        for (State state : BY_URGENCY) {
            if (!withState(state).isEmpty()) {
                return withState(state).values().iterator().next();
            }
        }
        return null;
    }
}
