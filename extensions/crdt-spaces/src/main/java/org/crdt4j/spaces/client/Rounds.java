// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** Decides when a space is asked about. Each method runs in the queue of the track that it gets, unless it says otherwise. */
final class Rounds {

    private final Client client;
    private final RoundLimiter turns = new RoundLimiter();

    Rounds(Client client) {
        this.client = client;
    }

    /** Asks about a space after the present step, if there is a reason. */
    void consider(Track track) {
        track.isDue = true;
        publish(track);
    }

    /** Asks about a space soon. */
    void outdated(Track track) {
        track.isOutdated = true;
        consider(track);
    }

    void publish(Track track) {
        Round round = track.round;
        boolean needsStore = round != null || track.hasUnsent();
        SyncReason obstacle = needsStore ? client.obstacle() : client.connection.offline();
        track.publish(
                obstacle == null && round != null ? round.delay() : obstacle, client.setAsideStore.of(track.space));
    }

    /** Begins the round of a space if one is due. It follows each step of the space's queue. */
    void proceed(Track track) {
        while (track.round == null) {
            Requests requests = track.requests;
            if (!track.isDue || requests == null || track.isLeft || track.phase() instanceof Phase.Paused) {
                turns.release(track);
                return;
            } else if (needsTurn(track) && !turns.take(track)) {
                return;
            } else if (!needsTurn(track)) { // it may have given way just before it took the turn
                turns.release(track);
            }
            Round round = new Round(client, track, requests);
            track.isDue = false;
            track.round = round;
            round.begin();
        }
    }

    /* The round after the last answer records in the cursor that all is sent. The status says so already, so that round must not wait. */
    private static boolean needsTurn(Track track) {
        return !track.queue.hasGivenWay() && (track.isOutdated || track.hasUnsent());
    }

    /** Lets another space have the turn of one that may have to wait for the application. Its round goes on without a turn. Thread-safe. */
    void giveWay(Track track) {
        turns.giveWay(track);
    }

    /**
     * Takes a round out.
     *
     * @param goesOn whether there may be more to do for its space
     */
    void ended(Round round, boolean goesOn) {
        Track track = round.track;
        track.round = null;
        track.isDue |= goesOn;
        turns.release(track);
        unwatchIfLeft(track);
        if (!track.hasUnsent()) {
            track.retries.succeeded();
        }
        track.retries.schedule(client, track);
        track.heldBack.schedule(client, track);
        publish(track);
    }

    /** Whether a new connection only has to compare the tag of a space. Thread-safe. */
    boolean isSettled(Track track) {
        return !track.hasUnsent()
                && track.receipts.isEmpty()
                && track.cursor.tag() != Frame.NO_TAG
                && !client.setAsideStore.awaitsAccess(track.space)
                && client.setAsideStore.inSpace(track.space).isEmpty()
                && track.heldBack.reason(client.setAsideStore.of(track.space)) == null;
    }

    /**
     * Takes a new connection.
     *
     * @param watchedTag the tag about which the server has been asked; {@link Frame#NO_TAG} if there is none
     */
    void connected(Track track, Requests requests, long watchedTag) {
        track.requests = requests;
        track.knowsAccess = false;
        track.isUnchecked = watchedTag != Frame.NO_TAG;
        /* The space may have changed since the connection's queue has looked at it. */
        track.isOutdated = !track.isUnchecked || watchedTag != track.cursor.tag() || !isSettled(track);
        track.isDue = track.isOutdated;
        if (track.isUnchecked) {
            unwatchIfLeft(track);
        }
        publish(track);
    }

    /** Takes the answer about the tag of a space. */
    void checked(Track track, boolean hasNews) {
        track.isUnchecked = false;
        if (hasNews) {
            outdated(track);
        } else {
            publish(track);
        }
    }

    /**
     * Takes the end of a connection.
     *
     * @param failure why the waiting futures fail; null if they go on waiting
     */
    void disconnected(Track track, @Nullable SyncReason failure) {
        Round round = track.round;
        track.round = null;
        track.requests = null;
        track.isOutdated = true;
        turns.release(track);
        track.startOver();
        track.resume();
        if (failure != null) {
            track.receipts.failWaiting(failure);
        }
        try {
            if (round != null) {
                round.broken();
            }
        } finally {
            publish(track);
        }
    }

    /** Lets a receipt wait for the server, now that the device has stored its changes. */
    void await(Track track, Receipts.Receipt receipt) {
        if (!track.receipts.await(receipt)) {
            publish(track);
            return;
        }
        client.connection.retryAfterConflict();
        if (!track.mayWrite && track.hasUnsent()) {
            track.server = null; // the next request asks whether the user may write by now
        }
        track.liftRefusal(); // its cause may be gone
        if (!receipt.hasEvents()) {
            track.heldBack.tryAgain();
        }
        outdated(track);
    }

    ReplicaObjects reset(Track track) {
        ReplicaObjects copy = client.tracks.drop(track, DropCause.ASKED, Reasons.RESET);
        track.receipts.failDropped();
        consider(track);
        return copy;
    }

    ReplicaObjects leave(Track track) {
        /* First, so that a use in the meantime counts. Work that awaits access can be sent only if its space is synchronised. */
        track.isLeft = !client.setAsideStore.awaitsAccess(track.space);
        ReplicaObjects copy = client.tracks.delete(track);
        track.receipts.failDropped();
        unwatchIfLeft(track);
        consider(track);
        return copy;
    }

    private static void unwatchIfLeft(Track track) {
        if (track.isLeft && track.round == null && track.requests != null) {
            track.requests.leave(track.space);
        }
    }
}
