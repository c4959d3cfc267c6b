// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YChange;
import org.crdt4j.yjs.deletion.DeletionRecord;
import org.jspecify.annotations.Nullable;

/** A document that is open in browsers here, and their sessions. It ends with the last of them, or when the document is deleted. Thread-safe. */
final class Room {

    /* While the store does not answer, this many of the largest messages may wait. Then the browsers keep their edits, and reconnect. */
    private static final int WAITING_MESSAGES = 3;

    final String name;
    final DocumentBackend backend;
    final Rooms rooms;
    final ReplicatedYDocument document;
    final Growth growth;
    final Renewals renewals;

    /** Such a room refuses its editors and asks for no first content. The next editor opens another, which looks at the store again. */
    final boolean isNameClosed;

    final List<YSession> sessions = new CopyOnWriteArrayList<>();
    private final Outbox outbox;
    private final WaitingPresence waitingPresence = new WaitingPresence();
    private final Runnable forget;
    private final Subscription changes;
    private final Subscription others;
    private final Cleanup release = new Cleanup(this::release);

    private volatile OldCopies oldCopies;

    /* not 0 once the room has ended */
    private volatile int closeCode;

    private final RankedLock lock = new RankedLock(Rank.PRESENCE);

    @GuardedBy("lock")
    private final Awareness awareness;

    @GuardedBy("lock")
    private boolean isClosed;

    Room(String name, DocumentBackend backend, Rooms rooms, Runnable forget) {
        this.name = name;
        this.backend = backend;
        this.rooms = rooms;
        this.forget = forget;
        this.awareness = new Awareness(rooms.limits.awarenessBytes());
        this.renewals = new Renewals(rooms.nanoTime.getAsLong(), backend::askForRenewal);
        long waiting = (long) WAITING_MESSAGES * Math.max(rooms.limits.messageBytes(), 8 << 20);
        this.outbox = new Outbox(waiting, this::endAfterLoss, rooms::closedAfter);
        this.changes =
                backend.named().onChange(change -> changed(change.change())); // first, so that no deletion is missed
        try {
            this.document = rooms.configured(backend.named()).untilDeleted();
            this.oldCopies = readRecord();
            this.isNameClosed = backend.isNameClosed();
            if (!isNameClosed) {
                backend.begin();
            }
            this.growth = new Growth(document, rooms.limits, rooms.memory, backend::hasRoom);
            this.others = backend.onPresence(this::takeFromOthers);
        } catch (RuntimeException | Error failure) {
            changes.close();
            throw failure;
        }
    }

    /** Returns whether the document is still the present one of its name; the listener may be called later. */
    boolean isCurrent() {
        return closeCode == 0
                && !isNameClosed
                && backend.closeCode() == 0
                && document.generation() == backend.named().generation();
    }

    /** Adds a session, or returns null if the last one has just left. */
    @Nullable
    YSession enter(Function<Room, YSession> factory) {
        if (oldCopies.lacksARecord() && backend.mayGetRecordLate()) {
            oldCopies = readRecord();
        }
        YSession session = factory.apply(this);
        try {
            return add(session) ? session : null;
        } catch (RuntimeException | Error failure) {
            session.close();
            throw failure;
        }
    }

    private boolean add(YSession session) {
        lock.lock();
        try {
            if (!isClosed) {
                sessions.add(session);
                awareness.enter(session);
            }
            return !isClosed;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a browser may hold a copy of a deleted document of this name. */
    boolean followsADeletion() {
        return document.generation() > 0 || backend.deletions() > 0;
    }

    private OldCopies readRecord() {
        DeletionRecord record = followsADeletion() ? backend.deletionRecord() : DeletionRecord.EMPTY;
        return new OldCopies(this, record, new DeletionRecord.Generation(backend.deletions(), document.generation()));
    }

    OldCopies oldCopies() {
        return oldCopies;
    }

    /** Reads the record again before it refuses a page, since any process may have removed it meanwhile. This may wait for the store. */
    OldCopies currentOldCopies() {
        OldCopies current = readRecord();
        oldCopies = current;
        return current;
    }

    /** Returns whether this process has seen a client open the present document, after the last deletion. */
    boolean hasAdmitted(long client) {
        return rooms.newcomers.contains(newcomer(client));
    }

    private Newcomers.Client newcomer(long client) {
        return new Newcomers.Client(name, backend.deletions(), document.generation(), client);
    }

    private void introduced(YSession session, long client, boolean isKnown) {
        if (isKnown || session.hasCopy()) {
            renewals.browserReturned();
        }
        if (oldCopies.lacksARecord() && session.isAdmitted()) {
            rooms.newcomers.add(newcomer(client));
        }
    }

    private void changed(YChange change) {
        try {
            passOn(change);
        } catch (Error error) {
            endAfterLoss();
            rooms.closedAfter(error);
        }
    }

    private void passOn(YChange change) {
        if (change.isDeletion()) {
            end(YSession.DELETED);
        } else if (closeCode == 0) {
            byte[] message = Messages.sync(Messages.UPDATE, change.update());
            Map<Long, Integer> clocks = change.clocks();
            waitingPresence.updateWaits();
            afterStoring(message.length, () -> sendStored(message, clocks));
        }
    }

    private void sendStored(byte[] update, Map<Long, Integer> clocks) {
        Map<Long, ClientState> states = waitingPresence.updateIsStored();
        if (states.isEmpty()) {
            sessions.forEach(session -> session.sender.sendUpdate(update, clocks));
        } else {
            byte[] presence = Messages.presence(states);
            sessions.forEach(session -> session.sender.sendUpdateAndPresence(update, clocks, presence, states));
        }
    }

    /** Runs an action when all that was applied or read so far is stored, after the earlier actions. */
    void afterStoring(int bytes, Runnable action) {
        outbox.after(backend.stored(), bytes, action);
    }

    /* The browsers may have missed a message, so they reconnect and synchronise afresh. */
    private void endAfterLoss() {
        int code = closeCode != 0 ? closeCode : backend.closeCode();
        end(code == 0 ? YSession.RECONNECT : code);
    }

    private void end(int code) {
        closeCode = code;
        try {
            sessions.forEach(session -> session.sender.closeWithRoom(code));
        } catch (OutOfMemoryError noHeap) { // resume repeats this
            rooms.survived(noHeap);
        }
    }

    /** Takes the awareness of a browser, and returns the states that it has to renew before the others accept them. */
    Map<Long, ClientState> takePresence(byte[] update, YSession sender) {
        Map<Long, ClientState> stale = new HashMap<>();
        List<Awareness.Introduction> introductions = new ArrayList<>(0);
        Map<Long, ClientState> news;
        boolean hasIgnoredAState;
        lock.lock();
        try {
            news = awareness.take(update, sender, stale, introductions::add);
            hasIgnoredAState = awareness.hasIgnoredALargeState();
        } finally {
            lock.unlock();
        }
        if (hasIgnoredAState) {
            rooms.logLargeAwareness(name);
        }
        introductions.forEach(first -> introduced(sender, first.client(), first.isKnown()));
        sendToBrowsers(news);
        backend.share(news);
        return stale;
    }

    private void takeFromOthers(Map<Long, ClientState> states) {
        Map<Long, ClientState> contradicted = new HashMap<>();
        Map<Long, ClientState> news;
        lock.lock();
        try {
            news = awareness.takeFromOthers(states, contradicted);
        } finally {
            lock.unlock();
        }
        sendToBrowsers(news);
        backend.share(contradicted);
    }

    void renewPresenceIfDue(long now) {
        if (renewals.takeDue(now, sessions.size())) {
            Map<YSession, Map<Long, ClientState>> removals;
            lock.lock();
            try {
                removals = awareness.removals();
            } finally {
                lock.unlock();
            }
            removals.forEach(YSession::renew);
        }
    }

    /** Returns the states of all clients. */
    Map<Long, ClientState> presence() {
        lock.lock();
        try {
            return awareness.all();
        } finally {
            lock.unlock();
        }
    }

    private void sendToBrowsers(Map<Long, ClientState> news) {
        if (!waitingPresence.keep(news)) {
            sendAtOnce(news);
        }
    }

    private void sendAtOnce(Map<Long, ClientState> news) {
        if (!news.isEmpty()) {
            byte[] message = Messages.presence(news);
            sessions.forEach(session -> session.sender.sendPresence(message, news));
        }
    }

    void broadcast(String text) {
        byte[] message = Messages.stateless(text);
        sessions.forEach(session -> session.sendStateless(message));
    }

    /** Does what is due, and returns whether the room is still open. */
    boolean resume() {
        int code = closeCode != 0 ? closeCode : backend.closeCode();
        if (code != 0) {
            end(code);
        } else {
            long now = rooms.nanoTime.getAsLong();
            outbox.resume();
            sendAtOnce(waitingPresence.takeAll()); // cursors go on moving while the store is slow
            sessions.forEach(session -> session.sender.tick(now));
            try {
                backend.resume();
            } catch (RuntimeException failure) { // other rooms are waiting
                YSession.LOGGER.log(Level.WARNING, "sharing the presence of '" + name + "' failed", failure);
            }
        }
        lock.lock();
        try {
            return !isClosed;
        } finally {
            lock.unlock();
        }
    }

    /** Removes a session. This may be repeated. */
    void leave(YSession session) {
        sessions.remove(session);
        Map<Long, ClientState> gone;
        lock.lock();
        try {
            gone = awareness.leave(session);
        } finally {
            lock.unlock();
        }
        try {
            sendToBrowsers(gone);
            backend.share(gone);
        } finally {
            closeIfEmpty();
        }
    }

    void closeIfEmpty() {
        boolean closes;
        lock.lock();
        try {
            closes = !isClosed && sessions.isEmpty();
            isClosed |= closes;
        } finally {
            lock.unlock();
        }
        if (closes) {
            release.run();
        }
    }

    private void release() {
        forget.run();
        rooms.closed(this);
        changes.close();
        others.close();
        backend.close();
    }
}
