// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import org.crdt4j.causality.VersionVector;

/** Decides when a replica asks a peer for its report. Times are milliseconds. Not thread-safe. */
final class ReportSchedule {

    /* A report grows with the number of replicas, so the pause grows with its size: the traffic of a replica is the same in any cluster. */

    static final long SHORTEST = 4_096;

    private static final long MILLIS_PER_BYTE = 32;
    private static final long IDLE = 600_000;
    private static final int PERIODS_WHEN_IDLE = 16;

    /* a sign of life has to reach everyone well within the patience */
    private static final int REPORTS_PER_PATIENCE = 64;

    private final long longest;
    private long period = SHORTEST;
    private long pause = SHORTEST;
    private long lastAt;
    private VersionVector version = VersionVector.empty();
    private long lagging;

    ReportSchedule(long patience, long now) {
        longest = Math.max(1, patience / REPORTS_PER_PATIENCE);
        lastAt = now;
    }

    /** Returns the pause while things change. */
    long period() {
        return Math.min(period, longest);
    }

    /** Returns the pause while nothing changes. */
    long idle() {
        return Math.min(Math.max(IDLE, PERIODS_WHEN_IDLE * period), longest);
    }

    /** Whether a report is due at a replica with this version. */
    boolean isDue(long now, VersionVector present) {
        long elapsed = now - lastAt;
        return elapsed < 0 || (elapsed >= period() && (elapsed >= Math.min(pause, idle()) || !present.equals(version)));
    }

    /** Records a report. The pause doubles while reports bring no progress, as when a replica is silent. */
    void made(long now, int bytes, VersionVector present, long laggingNow) {
        period = Math.max(SHORTEST, MILLIS_PER_BYTE * bytes);
        boolean isSame = present.equals(version) && laggingNow == lagging;
        pause = laggingNow == 0 ? idle() : isSame ? Math.min(2 * pause, idle()) : period;
        lastAt = now;
        version = present;
        lagging = laggingNow;
    }
}
