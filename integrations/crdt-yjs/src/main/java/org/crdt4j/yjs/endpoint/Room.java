// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.replica.Subscription;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YChange;

/** A document that is open in browsers here, and their sessions. It ends when the document is deleted. */
final class Room {

    final ReplicatedYDocument document;
    final Growth growth;
    final List<YSession> sessions = new CopyOnWriteArrayList<>();
    private final Presence presence = new Presence();
    private final SharedPresence shared;
    private final Subscription changes;
    private final Subscription others;
    private volatile boolean isDeleted;

    Room(ReplicatedYDocument named, SharedPresence shared, int maxDocumentBytes) {
        this.shared = shared;
        this.changes = named.onChange(change -> changed(change.change())); // first, so that no deletion is missed
        this.document = named.untilDeleted();
        this.growth = new Growth(document, maxDocumentBytes);
        this.others = shared.onChange(this::takeFromOthers);
    }

    /* Sends the update to all browsers, including its author: the change may combine several updates, and browsers ignore known ones. */
    private void changed(YChange change) {
        if (change.isDeletion() || isDeleted) {
            isDeleted = true;
            sessions.forEach(YSession::refuseAsDeleted);
            return;
        }
        byte[] message = Messages.sync(Messages.UPDATE, change.update());
        sessions.forEach(session -> session.sendUpdate(message, change.clocks()));
    }

    void takePresence(byte[] update, YSession sender) {
        Map<Long, ClientState> news;
        synchronized (presence) {
            news = presence.take(update, sender);
        }
        sendToBrowsers(news);
        shared.send(news);
    }

    private void takeFromOthers(Map<Long, ClientState> states) {
        Map<Long, ClientState> contradicted = new HashMap<>();
        Map<Long, ClientState> news;
        synchronized (presence) {
            news = presence.takeFromOthers(states, contradicted);
        }
        sendToBrowsers(news);
        shared.send(contradicted);
    }

    /** Returns whether the document is still the present one of its name; the listener may be called later. */
    boolean isOf(ReplicatedYDocument named) {
        return !isDeleted && document.generation() == named.generation();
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

    void resume() {
        sessions.forEach(YSession::resume);
        shared.resume();
    }

    void leave(YSession session) {
        sessions.remove(session);
        Map<Long, ClientState> gone;
        synchronized (presence) {
            gone = presence.leave(session);
        }
        sendToBrowsers(gone);
        shared.send(gone);
    }

    /** May be called more than once. */
    void close() {
        changes.close();
        others.close();
        shared.finish();
    }
}
