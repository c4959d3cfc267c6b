// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.access.AccessLog;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.memory.HeapBudget;
import org.crdt4j.spaces.memory.UploadShares;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.threads.LogLimit;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/** What the sessions of one endpoint share: who watches which space, and the news of the store. Thread-safe. */
public final class Hub implements SocketEndpoint {

    static final Logger LOGGER = Logger.named("org.crdt4j.spaces");

    /** The first byte of the signals between endpoints. One of the kinds below follows. */
    private static final byte SIGNAL = 2;

    static final byte ACCESS_CHANGED = 1;
    static final byte WHO_IS_HERE = 2;
    static final byte PEER = 3;
    private static final byte LIST_CHANGED = 12;

    private static final int NAMES_OF_A_QUERY = 1_000;

    final SpaceHost spaces;
    final EndpointSettings rules;
    final VersionSigner signer;
    final Rooms rooms = new Rooms(this);
    final UploadFences fences;
    final RefusalLog refusals = new RefusalLog(this::now);

    final DownloadQueue mediumDownloads;
    final DownloadQueue largeDownloads;

    /** The encoded bytes of the waiting requests that no web server counts. */
    final UploadShares waitingRequests;

    final PartialUploads partialUploads;

    /** An estimate of the heap of all watches. */
    final AtomicLong watchBytes = new AtomicLong();

    private final long id = ThreadLocalRandom.current().nextLong();
    private final Set<Session> sessions = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> connectionsByUser = new ConcurrentHashMap<>();
    private final Map<String, Set<Watch>> watchers = new ConcurrentHashMap<>();
    private final AccessLog accessLog;
    private final Store.Subscription news;
    private final Subscription replacements;
    private final AtomicLong ticks = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final LogLimit logLimit = new LogLimit();
    private volatile boolean isClosed;

    /* The caller of accessChanged may hold a transaction or the pool's last connection, for which the store would wait. */
    private final Set<String> unstoredAccessChanges = ConcurrentHashMap.newKeySet();
    private final Runnable storeAccessChangesSoon;

    /* A round of polling takes one query in each tick. The queue of the trigger owns the iterator. */
    private final Runnable pollSoon;
    private Iterator<String> unpolled = Collections.emptyIterator();
    private volatile long pollAt;

    /** Starts to listen to the store. */
    public Hub(SpaceHost spaces, EndpointSettings rules) {
        this.spaces = spaces;
        this.rules = rules;
        HeapBudget budget = spaces.settings().budget();
        long ofAConnection = rules.maxWaitingBytes();
        mediumDownloads = new DownloadQueue(budget.mediumDownloads(ofAConnection), ofAConnection);
        waitingRequests = spaces.settings().budget().newUploads();
        largeDownloads = new DownloadQueue(budget.largeDownloads(ofAConnection), ofAConnection);
        partialUploads = new PartialUploads(UploadTurn.mostBytes(spaces));
        fences = new UploadFences(this, spaces.threads().connections);
        signer = new VersionSigner(spaces.store());
        accessLog = new AccessLog(spaces::store, Secrets.SPACE, "devices", System::nanoTime);
        pollSoon = SerialQueue.afresh(spaces.threads().connections).coalescing(this::poll);
        storeAccessChangesSoon =
                SerialQueue.afresh(spaces.threads().connections).coalescing(this::storeAccessChanges);
        news = spaces.store().listen(new News());
        /* Until a restore is noticed, a copy may have been served with a tag of the restored log and the content of the lost one. */
        replacements = spaces.onReplaced(space -> hint(space, Frame.NO_TAG));
    }

    @Override
    public SocketSession open(Handshake handshake, SocketConnection connection) {
        Session session = new Session(this, handshake, connection);
        sessions.add(session);
        if (isClosed) {
            session.endWithTheEndpoint();
        }
        return session;
    }

    /** Counts a connection of a user, or throws if it is one too many. */
    void admit(String user) {
        connectionsByUser.merge(user, 1, (before, one) -> {
            if (before >= rules.maxUserConnections()) {
                throw new Violation(
                        SyncReason.Kind.LIMIT, "a user may have " + rules.maxUserConnections() + " connections");
            }
            return before + one;
        });
    }

    /** Forgets a session; the user is null unless it was admitted. */
    void ended(Session session, @Nullable String user) {
        if (sessions.remove(session) && user != null) {
            connectionsByUser.computeIfPresent(user, (name, before) -> before == 1 ? null : before - 1);
        }
    }

    /** Returns the number of connections. */
    public int connections() {
        return sessions.size();
    }

    /** Returns the number of refusals of each kind. */
    public Map<SyncReason.Kind, Long> refusals() {
        return refusals.counts();
    }

    long now() {
        return ticks.get();
    }

    @Override
    public void tick() {
        long now = ticks.incrementAndGet();
        sessions.forEach(session -> session.tick(now));
        rooms.tick(now);
        fences.tick(now);
        partialUploads.tick(now);
        if (now >= pollAt && !watchers.isEmpty()) {
            pollSoon.run();
        }
    }

    /* Hints may get lost, and some stores have none. */
    private void poll() {
        if (now() < pollAt) {
            return; // the tick came while the previous query was running
        }
        try {
            if (!unpolled.hasNext()) {
                unpolled = watchers.keySet().iterator();
            }
            List<String> names = new ArrayList<>();
            while (unpolled.hasNext() && names.size() < NAMES_OF_A_QUERY) {
                names.add(unpolled.next());
            }
            pollAt = unpolled.hasNext() ? 0 : now() + rules.pollTicks();
            spaces.store().heads(names).forEach((space, head) -> hint(space, head.tag()));
            if (!unpolled.hasNext()) {
                accessLog.read(this::accessChangedElsewhere);
            }
        } catch (RuntimeException failure) {
            failed("the spaces of clients cannot be polled now", failure);
        }
    }

    private void accessChangedElsewhere(Set<String> changed) {
        for (String space : changed.contains(AccessLog.ALL) ? watchers.keySet() : changed) {
            watchersOf(space).forEach(Watch::recheckSoon);
        }
    }

    private void hint(String space, long tag) {
        watchersOf(space).forEach(watch -> watch.hint(tag));
    }

    private Set<Watch> watchersOf(String space) {
        return watchers.getOrDefault(space, Set.of());
    }

    void add(Watch watch) {
        watchBytes.addAndGet(watch.heapBytes());
        watchers.compute(watch.space, (space, before) -> {
            Set<Watch> all = before == null ? ConcurrentHashMap.newKeySet(1) : before;
            all.add(watch);
            return all;
        });
    }

    void remove(Watch watch) {
        watchBytes.addAndGet(-watch.heapBytes());
        watchers.computeIfPresent(watch.space, (space, all) -> all.remove(watch) && all.isEmpty() ? null : all);
    }

    /** Checks the tokens and the access of all connections again, soon. */
    public void accessChanged() {
        sessions.forEach(Session::recheckSoon);
    }

    /** Checks the access to a space again, soon, here and at the other servers. */
    public void accessChanged(String space) {
        watchersOf(space).forEach(Watch::recheckSoon);
        signalSoon(space, ACCESS_CHANGED, new byte[0]);
        unstoredAccessChanges.add(space);
        storeAccessChangesSoon.run();
    }

    private void storeAccessChanges() {
        for (Iterator<String> unstored = unstoredAccessChanges.iterator(); unstored.hasNext(); ) {
            String space = unstored.next();
            unstored.remove();
            try {
                accessLog.add(space);
            } catch (RuntimeException failure) { // the other servers check at intervals too
                failed("other servers cannot be reached now", failure);
            }
        }
    }

    /** Lists the spaces of a user again, soon, here and at the other servers. */
    public void spacesChanged(String user) {
        listAgain(user);
        signalSoon(Secrets.SPACE, LIST_CHANGED, user.getBytes(StandardCharsets.UTF_8));
    }

    private void listAgain(String user) {
        if (connectionsByUser.containsKey(user)) {
            sessions.forEach(session -> session.listing.changed(user));
        }
    }

    /** Tells the other endpoints something, without waiting for the store. The signal may get lost. */
    void signalSoon(String space, byte kind, byte[] content) {
        spaces.signals().send(space, signalOf(kind, content));
    }

    private byte[] signalOf(byte kind, byte[] content) {
        return new Output().count(SIGNAL).count(kind).number(id).raw(content).toBytes();
    }

    /** Warns of each kind of problem once a minute, since clients can cause failures at will. */
    void failed(String problem, Throwable failure) {
        long count = failures.incrementAndGet();
        if (failure instanceof Error && !Shortage.isCauseOf(failure)) {
            spaces.threads().failure.report("serving a client", failure);
        }
        if (!isClosed) {
            Level level = logLimit.admits(problem) ? Level.WARNING : Level.DEBUG;
            LOGGER.log(level, problem + " (failure " + count + ")", failure);
        }
    }

    /** Warns of a problem at most once a minute. */
    void warn(String problem) {
        if (logLimit.admits(problem)) {
            LOGGER.log(Level.WARNING, problem);
        }
    }

    /** Closes all connections, and those that are opened later. */
    public void close() {
        isClosed = true;
        sessions.forEach(Session::endWithTheEndpoint);
        news.close();
        replacements.close();
    }

    private final class News implements Store.Listener {

        @Override
        public void changed(String space, long tag, long writer) {
            hint(space, tag);
        }

        @Override
        public void signalled(String space, byte[] data) {
            if (data.length == 0 || data[0] != SIGNAL) {
                return;
            }
            try {
                Input in = new Input(data);
                byte kind = in.raw(2)[1];
                if (in.number() == id) {
                    return;
                } else if (kind == ACCESS_CHANGED) {
                    watchersOf(space).forEach(Watch::recheckSoon);
                } else if (kind == LIST_CHANGED) {
                    listAgain(new String(in.rest(), StandardCharsets.UTF_8));
                } else if (kind == WHO_IS_HERE) {
                    rooms.receive(space, true, Map.of());
                } else if (kind == PEER && Frames.decode(in.rest()) instanceof Frame.Peer peer) {
                    rooms.receive(peer.space(), false, Map.of(peer.id(), peer));
                }
            } catch (CorruptDataException damaged) {
                failed("a signal of another server cannot be read", damaged);
            }
        }

        @Override
        public void listening() {
            pollAt = 0;
        }
    }
}
