// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.sync.Access;
import org.jspecify.annotations.Nullable;

/** The presence of one session in one space. Only the latest states are sent. The queue of the session owns it. */
final class SessionPresence {

    private final Hub hub;
    private final Watch watch;
    private final Session session;
    private final long id = ThreadLocalRandom.current().nextLong();
    private final Runnable refreshSoon;

    /* what the client has been told of the others */
    private final Map<Long, Frame.Peer> shown = new HashMap<>();
    private Map<String, String> state = Map.of();
    private boolean isInside;
    private boolean mustAnnounce;
    private boolean mustShow;

    SessionPresence(Hub hub, Watch watch) {
        this.hub = hub;
        this.watch = watch;
        session = watch.session;
        refreshSoon = session.coalescing(this::refresh);
    }

    void set(Map<String, String> newState) {
        state = newState;
        mustAnnounce = true;
        session.markDue(watch);
    }

    /** Checks the access and sends the states of the others, at the end of the present task. */
    void refresh() {
        mustShow = true;
        session.markDue(watch);
    }

    /** Takes the news that a state in the space has changed. Thread-safe. */
    void othersChanged() {
        refreshSoon.run();
    }

    boolean isDue() {
        return mustAnnounce || mustShow || isInside != (watch.access != Access.NONE);
    }

    /** Sends what is due; returns false if it has to wait. */
    boolean serve(BooleanSupplier mayRead) {
        mustShow = false;
        /* The states are read first, so that none is from after a revocation. A client that enters gets them in the next task. */
        List<Frame.Peer> peers = isInside ? hub.rooms.peers(watch.space) : List.of();
        if (!mayRead.getAsBoolean()) {
            exit();
            mustAnnounce = false;
            mustShow = false;
            return show(List.of());
        } else if (!session.hasRoom()) {
            mustShow = true;
            return false;
        }
        if (mustAnnounce || !isInside) {
            isInside = true;
            mustAnnounce = false;
            announce(state);
        }
        return show(peers);
    }

    private void announce(@Nullable Map<String, String> announced) {
        Frame.Peer peer = new Frame.Peer(watch.space, id, session.user().name(), announced);
        session.allowance.spendAtMost(Allowance.SIGNAL);
        hub.rooms.publish(this, peer);
    }

    private boolean show(List<Frame.Peer> peers) {
        Map<Long, Frame.Peer> gone = new HashMap<>(shown);
        for (Frame.Peer peer : peers) {
            if (peer.id() != id && !peer.equals(gone.remove(peer.id()))) {
                if (!session.hasRoom()) {
                    mustShow = true;
                    return false;
                }
                shown.put(peer.id(), peer);
                session.send(peer);
            }
        }
        for (Frame.Peer peer : gone.values()) {
            shown.remove(peer.id());
            session.send(new Frame.Peer(watch.space, peer.id(), peer.user(), null));
        }
        return true;
    }

    void exit() {
        if (isInside) {
            isInside = false;
            announce(null);
        }
    }
}
