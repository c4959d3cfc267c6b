// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.Objects;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the refused changes of one space are tried again. The cause may end with a change of the space, here or at the server, so
 * such a change leads to an attempt after a short pause. It may also end unnoticed, so there is an attempt after a long pause in any case.
 * Both pauses grow with each refusal. The queue of its track owns it.
 */
final class Retries {

    private static final int WITHOUT_PAUSE = 3;
    private static final Duration FIRST_LONG_PAUSE = Duration.ofSeconds(4);
    private static final int MAX_DOUBLINGS = 6;

    /** The refusal that the status shows while an attempt is under way; otherwise null. */
    @Nullable
    SyncReason retried;

    /** The count of the local changes in the last attempt, including the events that making its upload has caused. */
    long triedEdits;

    /** The version of the server in the last attempt. */
    VersionVector triedFrom = VersionVector.empty();

    private int inARow;

    /* It counts all refusals, so that a timer can tell whether it is still meant. */
    private int number;
    private int scheduled;
    private boolean isShortPauseOver;
    private boolean isLongPauseOver;

    void refused() {
        number++;
        inARow++;
        retried = null;
        isShortPauseOver = inARow <= WITHOUT_PAUSE;
        isLongPauseOver = false;
    }

    /** Records that the server has all changes. */
    void succeeded() {
        inARow = 0;
        retried = null;
    }

    /** Starts the timers for the present refusal of a space, once. */
    void schedule(Client client, Track track) {
        SyncReason refusal = track.refusal();
        if (refusal == null || scheduled == number) {
            return;
        }
        scheduled = number;
        if (!isShortPauseOver) {
            after(client, track, Connection.pause(inARow - WITHOUT_PAUSE), () -> isShortPauseOver = true);
        }
        if (refusal.kind() != SyncReason.Kind.READ_ONLY) { // the server tells a client when its access changes
            after(client, track, longPause(inARow - 1), () -> isLongPauseOver = true);
        }
    }

    /** Returns the pause before an attempt without a known cause, after some number of such pauses. */
    static Duration longPause(int earlier) {
        return FIRST_LONG_PAUSE.multipliedBy(1L << Math.min(earlier, MAX_DOUBLINGS));
    }

    private void after(Client client, Track track, Duration pause, Runnable step) {
        int meant = number;
        client.after(track, pause, () -> {
            if (number == meant && track.refusal() != null) {
                step.run();
                client.rounds.consider(track);
            }
        });
    }

    /** Lifts the refusal of a space if another attempt is due. */
    void liftIfDue(Track track) {
        boolean hasChanged = track.edits.get() != triedEdits || !Objects.equals(track.server, triedFrom);
        if (track.refusal() != null && (isLongPauseOver || (isShortPauseOver && hasChanged))) {
            retried = track.refusal();
            track.liftRefusal();
        }
    }
}
