// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.sync.DeviceSync;
import org.crdt4j.spaces.sync.SpaceList;
import org.crdt4j.spaces.sync.SpaceSync;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.spaces.threads.Threads;
import org.crdt4j.threads.Retry;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.ThreadFailure;
import org.jspecify.annotations.Nullable;

/** Synchronises the spaces that an application uses with a server. Thread-safe. */
public final class Client {

    static final Logger LOGGER = Logger.named("org.crdt4j.spaces");

    final SpaceHost spaces;
    final Device device;
    final Executor callbacks;
    final Executor futures;
    final Executor trackThreads;
    final Connection connection;
    final Cursors cursors = new Cursors(this);
    final Tracks tracks = new Tracks(this);
    final Rounds rounds = new Rounds(this);
    final Presences presences = new Presences(this);
    final SetAsideStore setAsideStore = new SetAsideStore(this);
    final OtherPrograms otherPrograms;
    final Overview overview;
    final MySpaces mySpaces;

    /** Replaces the connection because a lack of heap may have lost a frame or a step. Any thread may run it, and it needs no heap. */
    final Runnable interrupted;

    private final ThreadFailure threadFailure;

    /* a field, since the first use of a literal needs heap */
    private final String work;

    private final ClientNetwork network;
    private final Executor queue;

    /* The connection's queue writes these. The requests are null while there is no connection, and no other thread reads them. */
    private volatile boolean isClosed;
    private volatile @Nullable SyncReason storeFailure;
    private @Nullable Requests requests;
    private CompletableFuture<Void> closing = CompletableFuture.completedFuture(null);

    /* The writer sets this, and the connection's queue shows it. */
    private volatile @Nullable Throwable lastWriteFailure;

    /** Creates a client, which does nothing until it is started. */
    public Client(SpaceHost spaces, Device device, ClientNetwork network, Supplier<String> tokens, Threads threads) {
        this.spaces = spaces;
        this.device = device;
        this.network = network;
        SerialQueue own = SerialQueue.on(threads.connections, this::repair);
        interrupted = own::requestRepair;
        queue = threads.ofClient(own);
        threadFailure = threads.failure;
        work = "synchronising with the server";
        trackThreads = threads.tracks;
        callbacks = threads.callbacks;
        futures = threads.futures;
        otherPrograms = new OtherPrograms(this, spaces.deviceStore());
        overview = new Overview(callbacks);
        mySpaces = new MySpaces(this);
        connection = new Connection(this, network, tokens);
    }

    /** Reads the cursors, and begins to connect. */
    void start() {
        setAsideStore.read();
        tracks.load();
        setAsideStore.announce();
        mySpaces.load();
        reconnect();
    }

    /** Connects now if the client is offline, or if its connection turns out to be dead. */
    public void reconnect() {
        post(connection::reconnect);
    }

    /** Synchronises a space from now on. */
    public void use(String space) {
        Track unused = track(space);
    }

    Track track(String space) {
        Track known = tracks.byName.get(space);
        if (known != null && !known.isLeft) {
            return known;
        }
        Track track = tracks.byName.computeIfAbsent(space, this::newTrack);
        track.isLeft = false;
        try {
            post(() -> introduce(track), () -> {
                var unused = track.queue.close();
            });
        } catch (Error failure) { // the next connection introduces it
            interrupted.run();
            throw failure;
        }
        return track;
    }

    /* A track hears of connections only from the connection's queue, so it hears of them in order. */
    private void introduce(Track track) {
        Requests present = requests;
        track.post(() -> {
            track.requests = present;
            rounds.consider(track);
        });
    }

    /** Like {@link #track}, but a space that the application has left stays left. */
    Track trackAsItIs(String space) {
        Track known = tracks.byName.get(space);
        return known == null ? track(space) : known;
    }

    Track newTrack(String space) {
        return new Track(this, space);
    }

    /** Takes the news that the calling thread has got a loaded space, and may keep its lock for any time. */
    public void entered(String space) {
        trackAsItIs(space).queue.giveWay();
    }

    /** Takes the news that a space has a local change. */
    public void edited(String space) {
        Track track = track(space);
        track.edited();
        track.considerSoon();
    }

    /** Takes events that the calling thread has made for the application, under the lock of a copy of their space. */
    void made(String space, Replica copy, CausalContext events) {
        track(space).receipts.made(copy, events);
    }

    /** Returns the marks that go into each commit of a space. */
    Map<String, byte[]> marks(String space, int generation) {
        Track track = tracks.byName.get(space);
        Cursor cursor = track == null ? Cursor.NONE : track.cursor;
        return (cursor.generation() == generation ? cursor : Cursor.NONE).toMarks();
    }

    /** Returns the spaces that the server lists for the user. */
    public SpaceList mySpaces() {
        return mySpaces;
    }

    /** Returns the synchronisation of a space. */
    public SpaceSync sync(String space) {
        use(space);
        return new Handle(this, space);
    }

    /** Returns the synchronisation of all spaces. */
    public DeviceSync sync() {
        return new DeviceHandle(this);
    }

    /** Takes the news that commits to the store of the device fail; null if they succeed again. */
    void storeFailed(@Nullable Throwable failure) {
        lastWriteFailure = failure;
        post(() -> {
            noteStoreFailure(failure);
            overview.setOffline(obstacle());
            tracks.active().forEach(track -> track.post(() -> rounds.publish(track)));
        });
    }

    private void noteStoreFailure(@Nullable Throwable failure) {
        storeFailure = failure == null
                ? null
                : new SyncReason(SyncReason.Kind.DEVICE_FULL, "the device cannot store changes: " + failure);
    }

    /** Returns why no changes can be exchanged now, or null. */
    @Nullable
    SyncReason obstacle() {
        return storeFailure == null ? connection.offline() : storeFailure;
    }

    /** Runs a step in the queue of a space, also if the client is closed by then. */
    void inQueue(String space, Runnable step) {
        trackAsItIs(space).queue.post(step, step);
    }

    void post(Runnable step) {
        post(step, () -> {});
    }

    /** Runs a step in the connection's queue, or the other one if the client is closed by then. It must not use a space. */
    void post(Runnable step, Runnable otherwise) {
        queue.execute(() -> {
            if (isClosed) {
                otherwise.run();
            } else {
                run(step);
            }
        });
    }

    private void run(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error failure) {
            if (Shortage.isCauseOf(failure)) {
                throw failure; // the queue repairs that
            }
            failed(failure);
        }
    }

    /* A new connection gives each space a new start, and sets all timers again. */
    private void repair() {
        if (!isClosed) {
            noteStoreFailure(lastWriteFailure);
            otherPrograms.startOver();
            cursors.startOver();
            connection.startOver();
        }
    }

    /** Returns an action that needs no heap, and lets a step that completes a future run as soon as there is heap for it. */
    Runnable outlasting(Runnable step) {
        return new Retry(() -> futures.execute(() -> Shortage.outlast(step)));
    }

    /** Reports an {@link Error} or a shortage that has interrupted work which a new connection does not repair. It needs no heap. */
    void leftHalfDone(Throwable failure) {
        if (failure instanceof Error || Shortage.isCauseOf(failure)) {
            threadFailure.report(work, failure);
        }
    }

    /** Ends the connection after a step has failed, in the connection's queue. What was not confirmed is asked again on the next one. */
    void failed(Throwable failure) {
        if (failure instanceof Error) {
            threadFailure.survived(work, failure);
        }
        LOGGER.log(Level.WARNING, "the client connects again after a failure", failure);
        connection.fail(Reasons.ofDevice(failure, failure.toString()));
    }

    /** Runs a step in the connection's queue after a delay. */
    void after(Duration delay, Runnable step) {
        network.schedule(delay, new Retry(() -> post(step)));
    }

    /** Runs a step in the queue of a track after a delay. */
    void after(Track track, Duration delay, Runnable step) {
        network.schedule(delay, new Retry(() -> track.post(step)));
    }

    /** Runs a step for the application, in the queue of a space if that has one, and returns its result. */
    <R> R call(String space, String action, Supplier<R> step) {
        spaces.checkMayWait(action);
        Track track = tracks.byName.get(space);
        if (isClosed) {
            throw Reasons.closed();
        }
        return track == null ? step.get() : track.queue.call(step);
    }

    void connected() {
        Requests opened = new Requests(this);
        requests = opened;
        overview.setOffline(obstacle());
        List<Requests.Watched> settled = new ArrayList<>();
        for (Track track : tracks.all()) {
            long tag = !track.isLeft && rounds.isSettled(track) ? track.cursor.tag() : Frame.NO_TAG;
            if (tag != Frame.NO_TAG) {
                settled.add(new Requests.Watched(track, tag));
            }
            track.post(() -> rounds.connected(track, opened, tag));
        }
        opened.watch(settled);
        presences.connected();
        mySpaces.connected();
    }

    /** Takes the end of a connection or of an attempt. {@code failure} is null unless the waiting futures fail. */
    void disconnected(@Nullable SyncReason failure) {
        if (requests != null) {
            requests.end();
            requests = null;
        }
        tracks.all().forEach(track -> track.post(() -> rounds.disconnected(track, failure)));
        overview.setOffline(obstacle());
        presences.disconnected();
    }

    /** Makes the server send something, if there is a connection and no answer is due anyway. */
    void ping() {
        if (requests != null) {
            requests.ping();
        }
    }

    /** Counts a beat, and returns whether requests have had no answer for minutes. */
    boolean isStuck() {
        return requests != null && requests.isStuck();
    }

    void handle(Frame frame) {
        if (frame instanceof Frame.Peer peer) {
            presences.take(peer);
        } else if (frame instanceof Frame.Listed listed) {
            mySpaces.take(listed);
        } else {
            Objects.requireNonNull(requests).handle(frame);
        }
    }

    /** Disconnects, and returns a future that completes when the client no longer uses the spaces. Unsent changes wait for the next start. */
    CompletableFuture<Void> close() {
        return CompletableFuture.completedFuture(true).thenComposeAsync(unused -> beginClosing(), queue);
    }

    private CompletableFuture<Void> beginClosing() {
        if (!isClosed) {
            isClosed = true;
            mySpaces.failAll(Reasons.CLOSED.message());
            connection.close(Reasons.CLOSED);
            closing = CompletableFuture.allOf(tracks.all().stream()
                            .map(track -> track.queue.close())
                            .toArray(CompletableFuture<?>[]::new))
                    .thenRun(this::saveCursors);
        }
        return closing;
    }

    private void saveCursors() {
        try {
            cursors.save();
        } catch (RuntimeException failure) { // the next start asks the server about more spaces
            LOGGER.log(Level.DEBUG, "the cursors cannot be saved", failure);
        }
    }
}
