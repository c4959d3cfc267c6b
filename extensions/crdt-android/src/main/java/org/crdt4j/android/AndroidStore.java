// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.io.File;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps spaces in a file of Android's own SQLite. Thread-safe.
 *
 * <p>The store is {@linkplain #isExclusive exclusive}: while it is open, the file cannot be opened again, by this process or by another. The file
 * may be restored from a backup or copied to another device while it is closed, since each opening writes under a new replica ID. After a restore,
 * the {@linkplain #feed feed} goes on with the next commit, and reports the restored spaces only to a reader that starts at 0.
 *
 * <p><b>If a file is copied before its first sign-in, only one of the copies may sign in.</b> Otherwise the server gets their common changes
 * twice: counts are doubled, and so are the items of lists and the characters of texts.
 *
 * <p>A process that is killed frees the file at once. A large value or snapshot is stored in parts, since Android cannot read a row
 * of several megabytes. When a space leaves the device, its content is overwritten and the file shrinks. {@code JdbcStore} cannot
 * read the file.
 *
 * <p>After a restore, a client gets what it lacks, and sends what the backup had not sent. The old phone may stay in use.
 *
 * <p>Without a server, the rights of a bounded counter stay with the replica IDs of earlier starts. Call its {@code requestRights} to get
 * them from the file, and {@code decrement} when that has returned true.
 */
public final class AndroidStore implements Store {

    private final SecureRandom random = new SecureRandom();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final Database database;
    private final Logs logs;
    private final Marks marks;
    private final Pool pool;

    private AndroidStore(Database database) {
        this.database = database;
        Values values = new Values(database);
        logs = new Logs(database, values);
        marks = new Marks(database, values);
        pool = new Pool(database, random);
    }

    /**
     * Opens a file, and creates it if necessary. That uses the disk, so call it off the main thread, as {@link AppSpaces} does.
     *
     * @param file such as {@code context.getDatabasePath("spaces.db")}
     * @throws StoreException if the file is open already, is damaged, or is not a store that this version can read. It is never deleted
     */
    public static AndroidStore file(File file) {
        Database database = Database.open(Objects.requireNonNull(file, "file"));
        try {
            return new AndroidStore(database.use(() -> Schema.prepare(database)));
        } catch (RuntimeException | Error failure) {
            database.close();
            throw failure;
        }
    }

    @Override
    public boolean isExclusive() {
        return true;
    }

    @Override
    public Lease lease(Duration duration) {
        return new FileLease(database.use(() -> pool.takeAny(duration)));
    }

    @Override
    public Optional<Lease> lease(long replicaId, Duration duration) {
        return database.use(() -> pool.take(replicaId, duration, true)).map(FileLease::new);
    }

    @Override
    public Optional<Lease> leaseIfEnded(long replicaId, Duration duration) {
        return database.use(() -> pool.take(replicaId, duration, false)).map(FileLease::new);
    }

    @Override
    public Set<Long> identities() {
        return database.use(pool::identities);
    }

    @Override
    public Log read(String space, long after) {
        return database.use(() -> logs.read(Store.checkSpace(space), after));
    }

    @Override
    public long size(String space) {
        return database.use(() -> logs.size(Store.checkSpace(space)));
    }

    @Override
    public Map<String, Head> heads(Collection<String> spaces) {
        return database.use(() -> {
            Map<String, Head> heads = new HashMap<>();
            spaces.forEach(space -> heads.put(space, logs.head(Store.checkSpace(space))));
            return heads;
        });
    }

    @Override
    public List<String> list(String prefix, String after, int limit) {
        return database.use(() -> logs.list(Names.spaceBound(prefix), Names.spaceBound(after), Names.limit(limit)));
    }

    @Override
    public List<Changed> feed(long after, int limit) {
        return database.use(() -> logs.feed(after, Names.limit(limit)));
    }

    @Override
    public boolean snapshot(String space, Head head, byte[] data) {
        Store.checkSpace(space);
        return database.write(() -> {
            boolean isSaved = logs.snapshot(space, head, data);
            Schema.shrink(database);
            return isSaved;
        });
    }

    @Override
    public Head delete(String space) {
        Store.checkSpace(space);
        Head head = database.write(() -> beginGeneration(space));
        listeners.forEach(listener -> listener.changed(space, head.tag(), 0));
        return head;
    }

    @Override
    @SuppressWarnings("NullAway") // does not see in the class file of the interface that values may be null
    public boolean delete(String space, Head expected, String otherSpace, Map<String, byte @Nullable []> writes) {
        Store.checkSpace(space);
        Store.checkSpace(otherSpace);
        writes.keySet().forEach(Store::checkName);
        Optional<Head> deleted = database.write(() -> {
            if (!logs.head(space).equals(expected)) {
                return Optional.empty();
            }
            writes.forEach((name, value) -> marks.set(otherSpace, name, value));
            return Optional.of(beginGeneration(space));
        });
        deleted.ifPresent(head -> listeners.forEach(listener -> listener.changed(space, head.tag(), 0)));
        return deleted.isPresent();
    }

    private Head beginGeneration(String space) {
        marks.deleteAll(space);
        Head head = logs.delete(space, random.nextLong());
        Schema.shrink(database);
        return head;
    }

    @Override
    public byte @Nullable [] mark(String space, String name) {
        return database.<byte @Nullable []>use(() -> marks.get(Store.checkSpace(space), Store.checkName(name)));
    }

    @Override
    @SuppressWarnings("NullAway") // does not see in the class file of the interface that values may be null
    public boolean mark(
            String space,
            int generation,
            String name,
            byte @Nullable [] expected,
            Map<String, byte @Nullable []> writes) {
        Store.checkSpace(space);
        Store.checkName(name);
        writes.keySet().forEach(Store::checkName);
        return database.write(() -> {
            if (logs.head(space).generation() != generation || !Arrays.equals(marks.get(space, name), expected)) {
                return false;
            }
            writes.forEach((each, value) -> marks.set(space, each, value));
            Schema.shrink(database);
            return true;
        });
    }

    @Override
    public List<Mark> marks(String space, String prefix, String after, int limit) {
        return database.use(() ->
                marks.withPrefix(Store.checkSpace(space), Names.bound(prefix), Names.bound(after), Names.limit(limit)));
    }

    @Override
    public List<Mark> marksNamed(String name, String afterSpace, int limit) {
        return database.use(() -> marks.named(Store.checkName(name), Names.spaceBound(afterSpace), Names.limit(limit)));
    }

    @Override
    public void signal(String space, byte[] data) {
        Store.checkSpace(space);
        if (data.length > MAX_SIGNAL_BYTES) {
            throw new IllegalArgumentException(
                    "a signal has at most " + MAX_SIGNAL_BYTES + " bytes, not " + data.length);
        }
        listeners.forEach(listener -> listener.signalled(space, data));
    }

    @Override
    public Subscription listen(Listener listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        listener.listening();
        return () -> listeners.remove(listener);
    }

    @Override
    public void close() {
        listeners.clear();
        database.close();
    }

    private final class FileLease implements Lease {

        /* The monitor of the database guards it. */
        private final Pool.Claim claim;

        FileLease(Pool.Claim claim) {
            this.claim = claim;
        }

        @Override
        public long identity() {
            return claim.replicaId;
        }

        @Override
        public Map<String, Head> append(List<Append> batch) throws FencedException {
            Set<String> spaces = new HashSet<>();
            if (!batch.stream().allMatch(append -> spaces.add(append.space()))) {
                throw new IllegalArgumentException("a batch has a space twice");
            }
            long tag = random.nextLong();
            Map<String, Head> heads;
            synchronized (database) {
                if (!claim.renew()) {
                    throw new FencedException(false);
                }
                heads = database.write(() -> write(batch, tag));
            }
            for (Append append : batch) {
                if (!append.changes().isEmpty() && heads.containsKey(append.space())) {
                    listeners.forEach(listener -> listener.changed(append.space(), tag, claim.replicaId));
                }
            }
            return heads;
        }

        private Map<String, Head> write(List<Append> batch, long tag) {
            Map<String, Head> heads = new HashMap<>();
            for (Append append : batch) {
                Head head = logs.head(append.space());
                if (head.generation() == append.generation()) {
                    append.marks().forEach((name, value) -> marks.set(append.space(), name, value));
                    if (!append.changes().isEmpty()) {
                        pool.record(claim.replicaId);
                        head = logs.append(append.space(), head, append.changes(), tag);
                    }
                    heads.put(append.space(), head);
                }
            }
            return heads;
        }

        @Override
        public void release() {
            synchronized (database) {
                claim.end();
            }
        }
    }
}
