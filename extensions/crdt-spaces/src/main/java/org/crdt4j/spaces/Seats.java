// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.access.AccessLog;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.initial.Initializer;
import org.crdt4j.spaces.loaded.Caller;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.log.AuthorMarks;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.QuietFollower;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** What the server for editors needs of open spaces. Thread-safe. */
@InternalApi
public final class Seats {

    private static final byte EDITORS = 3;
    private static final int HEADER_BYTES = 1 + Long.BYTES;

    /** The most bytes in a signal. */
    public static final int MAX_SIGNAL_BYTES = Store.MAX_SIGNAL_BYTES - HEADER_BYTES;

    private final SpaceHost host;
    private final LoadedSpaces loadedSpaces;
    private final DocumentSpaces documents;
    private final AuthorMarks authorMarks;
    private final long sender = ThreadLocalRandom.current().nextLong();

    /** Registers a type with the spaces, since snapshots are made without a handle that could name it. */
    public Seats(Spaces spaces, CrdtType<?, ?, ?> type) {
        this(spaces.engine);
        host.settings().configurations().add(replica -> replica.type(type));
    }

    Seats(Engine engine) {
        loadedSpaces = engine.spaces;
        host = engine.host;
        documents = engine.documents;
        authorMarks = engine.spaces.writer.authorMarks;
    }

    /** {@return the seats of the spaces that a space belongs to, or null on a device} */
    public static @Nullable Seats atServer(Space space) {
        return space.engine.client == null ? new Seats(space.engine) : null;
    }

    /** {@return whether the calling thread is inside a transaction of a space, or another call that holds its lock} */
    public static boolean isInsideASpace() {
        return Caller.isInsideASpace();
    }

    /** {@return the store of the spaces} */
    public Store store() {
        return host.store();
    }

    /** Declares that the heap of the spaces with a prefix cannot be estimated from their stored size. They are then decoded one at a time. */
    public void expectDense(String prefix) {
        loadedSpaces.expectDense(prefix);
    }

    /** Loads a space with all that the store has now, and keeps it until the seat is closed. */
    public Seat take(String space) {
        host.checkMayWait("serving a space");
        return new Seat(host, host.acquire(Store.checkSpace(space)));
    }

    /** {@return how often a space was deleted, as far as is known here} This reads the store only if the space is not loaded. */
    public int generation(String space) {
        return loadedSpaces.use(space, loaded -> loaded.generation().number());
    }

    /** Like {@link Space#initialize}, but stores nothing once the seat is over, so that a deleted space does not get the content. */
    public void initialize(Seat seat, Consumer<? super Transaction> content) {
        boolean _ = new Initializer(host.settings(), loadedSpaces)
                .initialize(seat.loaded.name(), seat.loaded::equals, content);
    }

    /**
     * Runs code on a short-lived replica with what the store has of a space. The space is not loaded, so this needs no room in the memory.
     *
     * @param substitute decodes the objects of the registered type that has the same name
     * @param code gets the replica, and how often the space was deleted
     */
    public void readStored(String space, CrdtType<?, ?, ?> substitute, ObjIntConsumer<Replica> code) {
        host.checkMayWait("reading a space");
        LogRead read = new LogRead(host.store(), Store.checkSpace(space), 0);
        try (Replica copy = host.settings().replicaWith(space, substitute).open()) {
            LogRead.Refused unused = read.applyTo(copy); // a loaded space lacks such an entry too
            code.accept(copy, read.head.generation());
        }
    }

    /**
     * A space that has changed.
     *
     * @param head of its log before the call. A seat that is taken now has at least that, and the changes of the authors
     * @param authors the users who have changed it since the last call that returned
     */
    @InternalApi
    public record Changed(String space, Store.Head head, Set<String> authors) {}

    /** Starts a follower in the store, and records from now on which users change its spaces. */
    public QuietFollower follow(QuietFollower.Plan plan, Consumer<Changed> handler) {
        authorMarks.keepFor(plan.prefix());
        return host.store().follow(plan, space -> {
            Store store = host.store();
            List<Store.Mark> marks = AuthorMarks.read(store, space);
            Set<String> authors = new TreeSet<>();
            marks.forEach(mark -> authors.add(AuthorMarks.authorOf(mark)));
            Store.Head head = store.heads(Collections.singleton(space)).getOrDefault(space, Store.Head.NONE);
            handler.accept(new Changed(space, head, Collections.unmodifiableSet(authors)));
            marks.forEach(mark -> AuthorMarks.delete(store, head.generation(), mark));
        });
    }

    /**
     * Notes in the store that the spaces with a prefix are documents, so that every process treats their deletion accordingly.
     *
     * @param recorder takes the place of the service in this process
     */
    public void declareDocuments(String prefix, DeletionRecorder recorder) {
        documents.declare(prefix, recorder);
    }

    /** {@return whether a space has the default prefix of documents, or one that any process has declared} */
    public boolean isDocument(String space) {
        return documents.isDocument(space);
    }

    /** {@return whether a name is closed to editors, because its space was deleted without a record before some generation} */
    public boolean isClosed(String space, int generation) {
        return documents.isClosed(space, generation);
    }

    /** Opens a {@linkplain #isClosed closed} name to editors again. */
    public void reopen(String space) {
        documents.reopen(space);
    }

    /** Returns a new reader and writer of the changes of access for the spaces with a prefix. It throws once the spaces are closed. */
    @SuppressWarnings("exports") // only crdt-yjs calls it
    public AccessLog accessLog(String prefix, LongSupplier nanoTime) {
        String topic = Long.toHexString(new Output().text(prefix).hash());
        return new AccessLog(host::store, Secrets.SPACE, topic, nanoTime);
    }

    /** Returns how often the store has to be asked for what other processes have written; empty if there can be no others. */
    public Optional<Duration> pollInterval() {
        return host.store().isExclusive()
                ? Optional.empty()
                : Optional.of(host.settings().poll());
    }

    /** Sends at most {@link #MAX_SIGNAL_BYTES} to the other instances on the same store. They are never stored, and may get lost. */
    public void signal(String space, byte[] data) {
        ByteBuffer signal = ByteBuffer.allocate(HEADER_BYTES + data.length);
        host.signals().send(space, signal.put(EDITORS).putLong(sender).put(data).array());
    }

    /** Calls a listener with the signals of other instances. It must not block. */
    public Subscription onSignal(BiConsumer<String, byte[]> listener) {
        return host.signals().listen(EDITORS, (space, data) -> {
            if (data.length >= HEADER_BYTES && ByteBuffer.wrap(data).getLong(1) != sender) {
                listener.accept(space, Arrays.copyOfRange(data, HEADER_BYTES, data.length));
            }
        });
    }

    /**
     * One replica of a space. Unlike a handle it never moves to another, so a confirmation is always about the data that was read here.
     * Close it soon after it {@linkplain #isOver is over}.
     */
    @InternalApi
    public static final class Seat implements AutoCloseable {

        private final SpaceHost host;
        private final LoadedSpace loaded;
        private final AtomicBoolean isClosed = new AtomicBoolean();

        private Seat(SpaceHost host, LoadedSpace loaded) {
            this.host = host;
            this.loaded = loaded;
        }

        /** {@return the replica, to read it and to listen} */
        public Replica replica() {
            return loaded.replica();
        }

        /** Reads what the store has now. */
        public void refresh() {
            host.checkMayWait("serving a space");
            host.refresh(loaded.name(), null);
        }

        /** {@return how often the space was deleted} */
        public int generation() {
            return loaded.generation().number();
        }

        /** {@return whether the replica has accepted all of the log that it has read} */
        public boolean isWhole() {
            return !loaded.isBehind();
        }

        /** {@return whether the process was fenced, the space deleted, or the spaces closed} */
        public boolean isOver() {
            return loaded.isStale();
        }

        /** {@return whether it is known that the space was deleted} */
        public boolean isDeleted() {
            return loaded.isDeleted();
        }

        /**
         * Makes one event in the name of a user.
         *
         * @param author a {@linkplain Store#checkName valid name}
         * @param change returns whether it has made the event. It runs its argument within the update, under the lock of the replica
         */
        public boolean change(String author, Predicate<Runnable> change) {
            try {
                return change.test(() -> loaded.setAuthor(author));
            } finally {
                loaded.measureIfDue();
            }
        }

        /** {@return whether the memory allows the space to grow} If not, the spaces that are in use are well above their budget. */
        @InternalApi
        public boolean hasRoom() {
            return host.hasRoomFor(loaded);
        }

        /** {@return a future that completes when the store has all changes so far, and fails if it never will} */
        public CompletableFuture<Void> confirmation() {
            return loaded.confirmation();
        }

        /** Waits for the {@link #confirmation}, and throws if it fails or takes longer than the patience of the spaces. */
        @InternalApi
        public void awaitConfirmation() {
            host.await(confirmation());
        }

        /** Lets the space be unloaded within a second, unless it is used otherwise. */
        @Override
        public void close() {
            if (!isClosed.getAndSet(true)) {
                host.release(loaded);
            }
        }
    }
}
