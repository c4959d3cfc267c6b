// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Head;
import org.jspecify.annotations.Nullable;

/**
 * A lease on a row of {@code crdt_identity}.
 *
 * <p>The identities of a pool have one epoch. The pool is dropped when the lineage of the database changes, or when a holder finds that its
 * row has gone back in time. The first identity of the next pool begins a higher epoch.
 */
final class JdbcLease implements Store.Lease {
    static final SecureRandom RANDOM = new SecureRandom();

    private record Row(long identity, long life, long beat, boolean expired) {}

    private final Dialect dialect;
    private final Listeners listeners;
    private final long identity;
    private final long life;
    private final long epoch;

    private final ReentrantLock lock = new ReentrantLock();
    private long confirmed;
    private long attempted;
    private boolean ended;
    private boolean restored;

    private JdbcLease(Dialect dialect, Listeners listeners, Row row, long epoch) {
        this.dialect = dialect;
        this.listeners = listeners;
        this.epoch = epoch;
        identity = row.identity();
        life = row.life();
        confirmed = row.beat();
        attempted = row.beat();
    }

    /**
     * Takes a free identity.
     *
     * @param wanted the only identity to consider, or null for any or a new one
     */
    static Optional<Store.Lease> take(Dialect dialect, Listeners listeners, @Nullable Long wanted, Duration duration)
            throws SQLException {
        long life = RANDOM.nextLong() | 1;
        Optional<Store.Lease> lease = Optional.empty();
        dialect.hold(life, true);
        try {
            lease = dialect.transaction(session -> {
                long epoch = openPool(dialect, session);
                Row row = takeOver(dialect, session, wanted, life, duration.toMillis());
                if (row == null && wanted == null) {
                    row = new Row(RANDOM.nextLong() | 1, life, 0, false);
                    session.update(
                            "insert into crdt_identity (id, life, beat, duration, expires, epoch, lineage)"
                                    + " values (?, ?, 0, ?, " + dialect.now() + " + ?, ?, ?)",
                            row.identity(),
                            life,
                            duration.toMillis(),
                            duration.toMillis(),
                            epoch,
                            dialect.lineage(session));
                }
                return row == null ? Optional.empty() : Optional.of(new JdbcLease(dialect, listeners, row, epoch));
            });
            return lease;
        } finally {
            if (lease.isEmpty()) {
                dialect.hold(life, false);
            }
        }
    }

    /** Locks the pool, and returns its epoch. A new epoch is above all positions of the feed, even those that a restore has lost. */
    private static long openPool(Dialect dialect, Session session) throws SQLException {
        lockPool(session);
        session.update("delete from crdt_identity where lineage <> ?", dialect.lineage(session));
        String micros = dialect.now() + " * 1000";
        session.update("update crdt_store set epoch = case when " + micros + " > epoch + feed then " + micros
                + " else epoch + feed + 1 end where not exists (select 1 from crdt_identity)");
        return session.query("select epoch from crdt_store", row -> row.getLong(1))
                .get(0);
    }

    private static void lockPool(Session session) throws SQLException {
        session.update("update crdt_store set epoch = epoch");
    }

    private static @Nullable Row takeOver(
            Dialect dialect, Session session, @Nullable Long wanted, long life, long millis) throws SQLException {
        for (Row row : rows(dialect, session)) {
            boolean free = row.life() == 0 || row.expired() || dialect.hasEnded(row.life());
            if (free && (wanted == null || wanted == row.identity())) {
                // Waits for a commit of the holder that is under way, and then finds another beat.
                int taken = session.update(
                        "update crdt_identity set life = ?, beat = beat + 1, duration = ?, expires = " + dialect.now()
                                + " + ? where id = ? and beat = ?",
                        life,
                        millis,
                        millis,
                        row.identity(),
                        row.beat());
                if (taken == 1) {
                    return new Row(row.identity(), life, row.beat() + 1, false);
                }
            }
        }
        return null;
    }

    private static List<Row> rows(Dialect dialect, Session session) throws SQLException {
        return session.query(
                "select id, life, beat, " + dialect.expired() + " from crdt_identity where lineage = ? order by id",
                row -> new Row(row.getLong(1), row.getLong(2), row.getLong(3), row.getBoolean(4)),
                dialect.lineage(session));
    }

    @Override
    public long identity() {
        return identity;
    }

    @Override
    public Map<String, Head> append(List<Append> batch) throws FencedException {
        if (batch.size() > 1 && batch.stream().map(Append::space).distinct().count() < batch.size()) {
            throw new IllegalArgumentException("a batch has a space twice");
        }
        long tag = ThreadLocalRandom.current().nextLong() ^ life;
        Map<String, Head> heads = commit(batch, tag);
        for (Append append : batch) {
            if (!append.changes().isEmpty() && heads.containsKey(append.space())) {
                listeners.changed(append.space(), tag, identity);
            }
        }
        return heads;
    }

    private Map<String, Head> commit(List<Append> batch, long tag) throws FencedException {
        lock.lock();
        try {
            if (!ended) {
                Map<String, Head> heads =
                        dialect.append(new Dialect.Claim(identity, life, confirmed, ++attempted), batch, tag);
                if (heads != null) {
                    confirmed = attempted;
                    return heads;
                }
                restored = dialect.transaction(this::dropPoolIfRestored);
                end();
            }
            throw new FencedException(restored);
        } catch (SQLException failure) {
            throw Failures.of("store changes", failure);
        } finally {
            lock.unlock();
        }
    }

    /** Others may know later events of all identities of the pool, so none may be used again. */
    private boolean dropPoolIfRestored(Session session) throws SQLException {
        lockPool(session);
        if (rows(dialect, session).stream().anyMatch(row -> row.identity() == identity && row.beat() > confirmed)) {
            return false;
        }
        session.update("delete from crdt_identity where epoch <= ?", epoch);
        return true;
    }

    @Override
    public void release() {
        lock.lock();
        try {
            if (!ended) {
                ended = true;
                dialect.transaction(session -> {
                    lockPool(session);
                    String sql =
                            "update crdt_identity set life = 0, beat = beat + 1 where id = ? and life = ? and beat >= ?";
                    return session.update(sql, identity, life, confirmed) == 1 || dropPoolIfRestored(session);
                });
            }
        } catch (SQLException failure) {
            throw Failures.of("release the lease", failure);
        } finally {
            end();
            lock.unlock();
        }
    }

    private void end() {
        ended = true;
        dialect.hold(life, false);
    }
}
