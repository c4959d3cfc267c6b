// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.time.Clock;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.journal.Journal;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upkeep.Upkeep;
import org.jspecify.annotations.Nullable;

/**
 * Does the periodic work of a replica that gets neither ticks nor requests for digests, in rounds that follow its changes. A replica that does not
 * change does not grow, so it needs no timer. Guarded by the replica's lock.
 */
public final class Unattended implements Upkeep {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    /* A round is due after this time or this many steps. A step is a number of a local event, or a message. */
    private static final long MILLIS_PER_ROUND = 1_000;
    private static final long STEPS_PER_ROUND = 1_024;

    /* An update in memory takes little longer than reading the clock, so a burst of them reads it only this often. */
    private static final long STEPS_PER_READING = 64;

    /* how long the work is left to a node or a transport after its last call */
    private static final long ATTENDED_MILLIS = 60_000;

    /* A pass visits four rows for each new one, so it also ends beside large batches. */
    private static final long EVENTS_PER_PORTION = Pass.PORTION / 4;

    private final ReplicaState state;
    private final Journal journal;
    private final Clock time;
    private final Retention retention;
    private final Automation automation;
    private final @Nullable TraceWarning traceWarning;

    private long messages;
    private long readAt;
    private long readAtStep;
    private long stepsUntilReading;
    private long roundAt;
    private long roundAtStep;
    private long portionAtEvents;
    private boolean isAttended;
    private boolean isFirstAfterRestart;
    private boolean isInPass;
    private boolean hasWarned;

    public Unattended(
            ReplicaState state,
            Journal journal,
            Clock time,
            Retention retention,
            Automation automation,
            @Nullable TraceWarning traceWarning) {
        this.state = state;
        this.journal = journal;
        this.time = time;
        this.retention = retention;
        this.automation = automation;
        this.traceWarning = traceWarning;
    }

    /* The process may end soon, so stored data gets its round with the first change. */
    @Override
    public void afterOpening() {
        roundAt = time.millis();
        isFirstAfterRestart = !state.version().isEmpty();
    }

    @Override
    public void onTick() {
        beforeDigest();
    }

    @Override
    public void beforeDigest() {
        roundAt = time.millis();
        isAttended = true;
        isFirstAfterRestart = false;
        isInPass = false;
    }

    @Override
    public void afterMessage() {
        messages++;
        afterWrite();
    }

    /* The differences are absolute because a clock can be set back, and a new replica ID counts its events from the start. */
    @Override
    public void afterWrite() {
        long step = state.replicaId().lastEvent() + messages;
        if (Math.abs(step - readAtStep) >= stepsUntilReading) {
            workIfDue(step, time.millis());
        }
    }

    private void workIfDue(long step, long now) {
        long elapsed = Math.abs(now - roundAt);
        isAttended &= elapsed < ATTENDED_MILLIS;
        if (!isAttended
                && (isFirstAfterRestart
                        || elapsed >= MILLIS_PER_ROUND
                        || Math.abs(step - roundAtStep) >= STEPS_PER_ROUND)) {
            roundAt = now;
            roundAtStep = step;
            guarded(this::round);
        } else if (isInPass) {
            guarded(this::continuePass);
        }
        stepsUntilReading = now == readAt && journal.keepsNothing() && !isInPass ? STEPS_PER_READING : 0;
        readAt = now;
        readAtStep = step;
    }

    private void round() {
        boolean isUrgent = isFirstAfterRestart;
        isFirstAfterRestart = false;
        retention.collectUnattended();
        if (traceWarning != null) {
            traceWarning.checkUnattended();
        }
        // A pass may make events, which only an application that has chosen to forget expects.
        if (!isInPass && automation.forgets() && automation.ridesOnDigests()) {
            isInPass = isUrgent
                    ? automation.compactor().startToForget()
                    : automation.compactor().advance();
        }
        continuePass();
    }

    private void continuePass() {
        long events = TraceWarning.eventsOf(state);
        long added = portionAtEvents == 0 ? 0 : events - portionAtEvents;
        portionAtEvents = events;
        proceed(2 + added / EVENTS_PER_PORTION);
    }

    private void proceed(long portions) {
        for (long done = 0; isInPass && done < portions; done++) {
            isInPass = automation.compactor().proceed();
        }
    }

    /* so that the snapshot lacks the objects whose retention is over */
    @Override
    public void beforeCheckpoint() {
        guarded(retention::collectAll);
    }

    /* A job that runs briefly would otherwise begin the same pass and the same retention at each start. */
    @Override
    public void beforeClose() {
        if (readAt != 0 && !journal.keepsNothing() && !journal.hasFailed()) {
            guarded(() -> {
                proceed(Long.MAX_VALUE);
                retention.storeAges(journal);
            });
        }
    }

    /* The change that this work follows is complete, so it must not appear to have failed. A failed storage reports itself. */
    private void guarded(Runnable work) {
        try {
            work.run();
        } catch (Exception failure) {
            isInPass = false;
            LOGGER.log(
                    hasWarned ? Level.DEBUG : Level.WARNING,
                    "a replica could not drop what removed data has left, and tries again later",
                    failure);
            hasWarned = true;
        }
    }
}
