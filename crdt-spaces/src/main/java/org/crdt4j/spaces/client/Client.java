// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.sync.DeviceSync;
import org.crdt4j.spaces.sync.SpaceList;
import org.crdt4j.spaces.sync.SpaceSync;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** Synchronises the spaces that an application uses with a server. Thread-safe. */
public final class Client {

    static final Logger LOGGER = Logger.named("org.crdt4j.spaces");

    final SpaceHost spaces;
    final Device device;
    final Executor callbacks;
    final Connection connection;
    final Tracks tracks = new Tracks(this);
    final Rounds rounds = new Rounds(this);
    final Presences presences = new Presences(this);
    final Shelf shelf = new Shelf(this);
    final OtherPrograms otherPrograms;
    final Overview overview;
    final MySpaces mySpaces;
    private final ClientNetwork network;
    private final Executor queue;

    /* The queue owns this, and the state of the connection, the rounds and the tracks. */
    private boolean isClosed;
    private @Nullable SyncReason storeFailure;

    /**
     * Creates a client, which does nothing until it is started.
     *
     * @param queue runs one task at a time, in order
     * @param callbacks runs code of the application
     */
    public Client(
            SpaceHost spaces,
            Device device,
            ClientNetwork network,
            Supplier<String> tokens,
            Executor queue,
            Executor callbacks) {
        this.spaces = spaces;
        this.device = device;
        this.network = network;
        this.queue = queue;
        this.callbacks = callbacks;
        otherPrograms = new OtherPrograms(this, spaces.deviceStore());
        overview = new Overview(callbacks);
        mySpaces = new MySpaces(this);
        connection = new Connection(this, network, tokens);
    }

    /** Reads the cursors, and begins to connect. */
    public void start() {
        shelf.read();
        tracks.load();
        shelf.announce();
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
        post(() -> rounds.consider(track));
        return track;
    }

    Track newTrack(String space) {
        return new Track(space, callbacks, overview, connection.offline(), shelf.of(space));
    }

    /** Takes the news that a space has a local change. */
    public void edited(String space) {
        Track track = track(space);
        track.edited();
        if (track.isEditPosted.compareAndSet(false, true)) {
            post(() -> {
                track.isEditPosted.set(false);
                rounds.consider(track);
            });
        }
    }

    /** Returns the marks that go into each commit of a space. */
    public Map<String, byte[]> marks(String space, int generation) {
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

    /** Returns the part that hears what the loaded spaces find in the store. */
    public OtherPrograms otherPrograms() {
        return otherPrograms;
    }

    /** Takes the news that commits to the store of the device fail; null if they succeed again. */
    public void storeFailed(@Nullable Throwable failure) {
        post(() -> {
            storeFailure = failure == null
                    ? null
                    : new SyncReason(SyncReason.Kind.DEVICE_FULL, "the device cannot store changes: " + failure);
            tracks.active().forEach(rounds::publish);
            overview.setOffline(obstacle());
        });
    }

    /** Returns why no changes can be exchanged now, or null. */
    @Nullable
    SyncReason obstacle() {
        return storeFailure == null ? connection.offline() : storeFailure;
    }

    /** Runs a step in the client's queue, also if the client is closed by then. */
    public void inQueue(Runnable step) {
        post(step, step);
    }

    void post(Runnable step) {
        post(step, () -> {});
    }

    /** Runs a step in the client's queue, or the other one if the client is closed by then. */
    void post(Runnable step, Runnable otherwise) {
        queue.execute(() -> {
            if (isClosed) {
                otherwise.run();
            } else {
                run(step);
            }
        });
    }

    /* What was not confirmed is asked again on the next connection. */
    private void run(Runnable step) {
        try {
            step.run();
            rounds.proceed();
        } catch (RuntimeException | Error failure) {
            LOGGER.log(Level.WARNING, "the client connects again after a failure", failure);
            connection.fail(Reasons.ofDevice(failure, failure.toString()));
        }
    }

    void after(Duration delay, Runnable step) {
        network.schedule(delay, () -> post(step));
    }

    /** Runs a step in the client's queue, and waits for its result. */
    <R> R call(String action, Supplier<R> step) {
        spaces.checkMayWait(action);
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        CompletableFuture<R> result = turn.thenApply(unused -> step.get());
        post(
                () -> turn.complete(true),
                () -> turn.completeExceptionally(
                        new IllegalStateException(Reasons.CLOSED.message() + ": open them again")));
        try {
            return result.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    /**
     * Completes a future when the server has the changes that the device has stored, or fails it if the space has been dropped more than
     * {@code drops} times.
     *
     * @param edits the count of the local changes for which it waits, or {@link Track#NO_EDIT}
     */
    void await(Track track, int drops, boolean hasChanges, long edits, CompletableFuture<Void> future) {
        post(
                () -> {
                    /* A caller who only waits for the server's state has lost nothing if the space has started again meanwhile. */
                    if (track.drops.get() != drops && (hasChanges || !track.wasRestarted())) {
                        track.fail(future, track.dropReason);
                        return;
                    } else if (track.joinUpload(edits, future)) {
                        rounds.publish(track);
                        return;
                    }
                    SyncReason offline = connection.offline();
                    if (offline != null && offline.kind() == SyncReason.Kind.OTHER_USER) {
                        connection.open(); // the future fails with that attempt, unless the token has changed
                    }
                    track.waiting.removeIf(CompletableFuture::isDone); // cancelled, or out of time
                    track.waiting.add(future);
                    connection.retryAfterConflict();
                    if (!track.mayWrite && track.hasUnsent()) {
                        track.server = null; // the next request asks whether the user may write by now
                    }
                    track.refusal = null; // its cause may be gone
                    if (edits == Track.NO_EDIT) {
                        track.heldBack.tryAgain();
                    }
                    track.isOutdated = true;
                    rounds.consider(track);
                },
                () -> track.fail(future, Reasons.CLOSED));
    }

    void connected() {
        rounds.connected();
        overview.setOffline(obstacle());
        presences.connected();
        mySpaces.connected();
    }

    void disconnected() {
        overview.setOffline(obstacle());
        rounds.disconnected();
        presences.disconnected();
    }

    void handle(Frame frame) {
        if (frame instanceof Frame.Peer peer) {
            presences.take(peer);
        } else if (frame instanceof Frame.Listed listed) {
            mySpaces.take(listed);
        } else {
            rounds.handle(frame);
        }
    }

    /** Disconnects, and returns a future that completes when the client no longer uses the spaces. Unsent changes wait for the next start. */
    public CompletableFuture<Void> close() {
        return CompletableFuture.runAsync(
                () -> {
                    if (isClosed) {
                        return;
                    }
                    isClosed = true;
                    tracks.byName.values().forEach(track -> track.fail(Reasons.CLOSED));
                    mySpaces.failAll(Reasons.CLOSED.message());
                    connection.close(Reasons.CLOSED);
                    try {
                        tracks.save();
                    } catch (RuntimeException failure) { // the next start asks the server about more spaces
                        LOGGER.log(Level.DEBUG, "the cursors cannot be saved", failure);
                    }
                },
                queue);
    }

    /** Takes the log of a space before a snapshot replaces it. It uses the store on the calling thread. */
    public void beforeSnapshot(String space, LogRead whole) {
        UnsentNotes.write(this, space, whole);
    }

    /** Returns the events that a server has confirmed for some generation of a space on this device, to this program or to another one. */
    public VersionVector confirmed(String space, int generation) {
        VersionVector stored = tracks.stored(space, generation).signed().version();
        Track track = tracks.byName.get(space);
        Cursor known = track == null ? Cursor.NONE : track.cursor;
        return known.generation() == generation ? stored.join(known.signed().version()) : stored;
    }

    /** Returns whether a space has changes that the server has not confirmed. */
    public boolean hasUnsent(String space) {
        Track track = tracks.byName.get(space);
        return track != null && track.hasUnsent();
    }
}
