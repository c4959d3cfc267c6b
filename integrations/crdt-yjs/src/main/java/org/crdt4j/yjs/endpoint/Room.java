// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.crdt4j.replica.Subscription;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YChange;
import org.jspecify.annotations.Nullable;

/** A document that is open in browsers here, and their sessions. It ends with the last of them, or when the document is deleted. Thread-safe. */
final class Room {

    /* While the store does not answer, this many of the largest messages may wait. Then the browsers keep their edits, and reconnect. */
    private static final int WAITING_MESSAGES = 3;

    final String name;
    final Place place;
    final Rooms rooms;
    final ReplicatedYDocument document;
    final Growth growth;
    final Renewals renewals;
    final List<YSession> sessions = new CopyOnWriteArrayList<>();
    private final Presence presence;
    private final Outbox outbox;
    private final Runnable forget;
    private final Subscription changes;
    private final Subscription others;

    /* not 0 once the room has ended */
    private volatile int closeCode;

    /* guarded by this */
    private boolean isClosed;

    Room(String name, Place place, Rooms rooms, Runnable forget) {
        this.name = name;
        this.place = place;
        this.rooms = rooms;
        this.forget = forget;
        this.presence = new Presence(rooms.limits.awarenessBytes(), this::introduced);
        this.renewals = new Renewals(rooms.nanoTime.getAsLong(), place::askForRenewal);
        long waiting = (long) WAITING_MESSAGES * Math.max(rooms.limits.messageBytes(), 8 << 20);
        this.outbox = new Outbox(waiting, () -> end(place.closeCode() == 0 ? YSession.RECONNECT : place.closeCode()));
        this.changes =
                place.named().onChange(change -> changed(change.change())); // first, so that no deletion is missed
        this.document = rooms.configured(place.named()).untilDeleted();
        this.growth = new Growth(document, rooms.limits.documentBytes());
        this.others = place.onPresence(this::takeFromOthers);
    }

    /** Returns whether the document is still the present one of its name; the listener may be called later. */
    boolean isCurrent() {
        return closeCode == 0
                && place.closeCode() == 0
                && document.generation() == place.named().generation();
    }

    /** Adds a session, or returns null if the last one has just left. */
    synchronized @Nullable YSession enter(Function<Room, YSession> factory) {
        return isClosed ? null : enterFirst(factory);
    }

    YSession enterFirst(Function<Room, YSession> factory) {
        YSession session = factory.apply(this);
        sessions.add(session);
        synchronized (presence) {
            presence.enter(session);
        }
        return session;
    }

    /** Returns whether a browser may hold a copy of a deleted document of this name. */
    boolean followsADeletion() {
        return document.generation() > 0 || place.deletions() > 0;
    }

    /** Returns whether this process has seen a client open the present document, after the last deletion. */
    boolean hasAdmitted(long client) {
        return rooms.newcomers.contains(newcomer(client));
    }

    private Newcomers.Client newcomer(long client) {
        return new Newcomers.Client(name, place.deletions(), document.generation(), client);
    }

    private void introduced(YSession session, long client, boolean isKnown) {
        if (isKnown || session.hasCopy()) {
            renewals.browserReturned();
        }
        if (followsADeletion() && session.isAdmitted()) {
            rooms.newcomers.add(newcomer(client));
        }
    }

    private void changed(YChange change) {
        if (change.isDeletion()) {
            end(YSession.DELETED);
        } else if (closeCode == 0) {
            byte[] message = Messages.sync(Messages.UPDATE, change.update());
            Map<Long, Integer> clocks = change.clocks();
            afterStoring(message.length, () -> sessions.forEach(session -> session.sendUpdate(message, clocks)));
        }
    }

    /** Runs an action when all that was applied or read so far is stored, after the earlier actions. */
    void afterStoring(int bytes, Runnable action) {
        outbox.after(place.stored(), bytes, action);
    }

    private void end(int code) {
        closeCode = code;
        sessions.forEach(session -> session.end(code));
    }

    /** Takes the awareness of a browser, and returns the states that it has to renew before the others accept them. */
    Map<Long, ClientState> takePresence(byte[] update, YSession sender) {
        Map<Long, ClientState> stale = new HashMap<>();
        Map<Long, ClientState> news;
        synchronized (presence) {
            news = presence.take(update, sender, stale);
        }
        sendToBrowsers(news);
        place.share(news);
        return stale;
    }

    private void takeFromOthers(Map<Long, ClientState> states) {
        Map<Long, ClientState> contradicted = new HashMap<>();
        Map<Long, ClientState> news;
        synchronized (presence) {
            news = presence.takeFromOthers(states, contradicted);
        }
        sendToBrowsers(news);
        place.share(contradicted);
    }

    void renewPresenceIfDue(long now) {
        if (renewals.takeDue(now, sessions.size())) {
            Map<YSession, Map<Long, ClientState>> removals;
            synchronized (presence) {
                removals = presence.removals();
            }
            removals.forEach(YSession::renew);
        }
    }

    /** The states of all clients. */
    Map<Long, ClientState> presence() {
        synchronized (presence) {
            return presence.all();
        }
    }

    private void sendToBrowsers(Map<Long, ClientState> news) {
        if (!news.isEmpty()) {
            byte[] message = Messages.presence(news);
            sessions.forEach(session -> session.sendPresence(message, news));
        }
    }

    void broadcast(String text) {
        byte[] message = Messages.stateless(text);
        sessions.forEach(session -> session.sendStateless(message));
    }

    /** Does what is due, and returns whether the room is still open. */
    boolean resume() {
        int code = closeCode != 0 ? closeCode : place.closeCode();
        if (code != 0) {
            end(code);
        } else {
            long now = rooms.nanoTime.getAsLong();
            sessions.forEach(session -> session.tick(now));
            try {
                place.resume();
            } catch (RuntimeException failure) { // other rooms are waiting
                YSession.LOGGER.log(Level.WARNING, "sharing the presence of '" + name + "' failed", failure);
            }
        }
        synchronized (this) {
            return !isClosed;
        }
    }

    void leave(YSession session) {
        sessions.remove(session);
        Map<Long, ClientState> gone;
        synchronized (presence) {
            gone = presence.leave(session);
        }
        try {
            sendToBrowsers(gone);
            place.share(gone);
        } finally {
            if (closeIfEmpty()) {
                forget.run();
                rooms.closed(this);
                changes.close();
                others.close();
                place.close();
            }
        }
    }

    private synchronized boolean closeIfEmpty() {
        boolean closes = !isClosed && sessions.isEmpty();
        isClosed |= closes;
        return closes;
    }
}
