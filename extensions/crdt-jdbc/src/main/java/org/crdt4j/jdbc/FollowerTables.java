// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rows of one follower: its position in the feed, and the spaces that wait for it. Each method runs in the caller's transaction. */
final class FollowerTables {

    /**
     * A space that waits, and how often its handler has failed in a row.
     *
     * @param key the name of the space {@linkplain StorableText#keyOf as the table has it}
     */
    record Waiting(String key, int failures) {
        String space() {
            return StorableText.spaceOf(key);
        }
    }

    /** A waiting space that one call has taken, and how often its row had been told of a change by then. */
    record Held(Waiting waiting, long holder, long changes) {}

    private static final int MAX_FAILURE_LENGTH = 1_000;
    private static final String INSERT =
            "insert into crdt_follower_space as waiting (follower, space, since, due, failures, failure) values (?, ?, ";
    private static final String OF_HOLDER = " where follower = ? and space = ? and holder = ?";

    private final String name;
    private final boolean isPostgres;
    private final boolean storesAllText;
    private final String now;

    FollowerTables(String name, Database database, boolean storesAllText) {
        this.name = name;
        this.storesAllText = storesAllText;
        isPostgres = database == Database.POSTGRESQL;
        now = isPostgres ? Postgres.NOW : Sqlite.NOW;
    }

    /** Returns whether an open transaction keeps all other connections from writing. */
    boolean locksWholeDatabase() {
        return !isPostgres;
    }

    /** Returns the tables of followers in the named schema or on the search path, and creates them if they are missing. */
    static TableNames findOrCreate(Session session, Database kind, @Nullable String schema) throws SQLException {
        if (kind == Database.POSTGRESQL) {
            return SearchPath.of(session, schema).findOrCreate(session, SearchPath.Tables.FOLLOWERS);
        }
        SearchPath.checkUnnamed(schema);
        return Sqlite.createFollowerTables(session);
    }

    /** Adds the row of the follower if it is missing, and returns the prefix that is stored for it. */
    String register(Session session, String prefix) throws SQLException {
        session.update("insert into crdt_follower values (?, ?, 0) on conflict (name) do nothing", name, prefix);
        return findPrefix(session).orElseThrow();
    }

    Optional<String> findPrefix(Session session) throws SQLException {
        return session.query("select prefix from crdt_follower where name = ?", row -> row.getString(1), name).stream()
                .findFirst();
    }

    /** Takes the lock of the follower until the transaction ends. Returns false if another process has it. */
    boolean lock(Session session) throws SQLException {
        if (!isPostgres) {
            return session.update("update crdt_follower set feed = feed where name = ?", name) == 1;
        }
        String sql = "select 1 from crdt_follower where name = ? for update skip locked";
        return !session.query(sql, row -> true, name).isEmpty();
    }

    long position(Session session) throws SQLException {
        return findPosition(session)
                .orElseThrow(() -> new SQLException("its row of the table crdt_follower was deleted"));
    }

    Optional<Long> findPosition(Session session) throws SQLException {
        return session.query("select feed from crdt_follower where name = ?", row -> row.getLong(1), name).stream()
                .findFirst();
    }

    /** Moves the position. Returns false if another process has moved it. */
    boolean advance(Session session, long from, long to) throws SQLException {
        return session.update("update crdt_follower set feed = ? where name = ? and feed = ?", to, name, from) == 1;
    }

    /** Lets a space that has changed at some time wait for an attempt, which is due now. */
    void changed(Session session, String space, long since) throws SQLException {
        String sql = INSERT + "?, " + now + ", 0, null)"
                + " on conflict (follower, space) do update set due = excluded.due"
                + " where waiting.due > excluded.due or waiting.due < 0";
        session.update(sql, name, keyOf(session, space), since);
    }

    /**
     * Lets a space wait that the feed has reported again after a restore. Its row has the negative position as its time, which every release
     * takes for due. A space that is waiting already keeps its place.
     */
    void reportedAgain(Session session, String space, long since, long position) throws SQLException {
        String sql =
                INSERT + "?, ?, 0, null) on conflict (follower, space) do update set changes = waiting.changes + 1";
        session.update(sql, name, keyOf(session, space), since, -position);
    }

    private String keyOf(Session session, String space) throws SQLException {
        return storesAllText ? space : StorableText.keyOf(session, space);
    }

    /** Lets a space that has changed wait until it is quiet. One that is failing keeps its pause, or each keystroke would end that. */
    void changed(Session session, String space, long since, Duration quiet, Duration longestWait) throws SQLException {
        String sql = INSERT + "?, " + now + " + ?, 0, null) on conflict (follower, space) do update"
                + " set changes = waiting.changes + 1, due = case when waiting.failures > 0 then waiting.due else "
                + (isPostgres ? "least" : "min") + "(excluded.due, waiting.since + ?) end";
        session.update(sql, name, space, since, quiet.toMillis(), longestWait.toMillis());
    }

    /** Returns the time of the database that lies some time back, in milliseconds. */
    long timeBefore(Session session, Duration time) throws SQLException {
        return session.query("select " + now, row -> row.getLong(1)).get(0) - time.toMillis();
    }

    /** Returns the changed spaces that are due and that no call holds, first those that have been due for longest. */
    List<Waiting> due(Session session, int limit) throws SQLException {
        return free(session, "due >= 0 and due <= (select " + now + ")", limit);
    }

    /** Returns the spaces that were only reported again and that no call holds, first those that were changed last. */
    List<Waiting> old(Session session, int limit) throws SQLException {
        return free(session, "due < 0", limit);
    }

    private List<Waiting> free(Session session, String condition, int limit) throws SQLException {
        String sql = "select space, failures from crdt_follower_space where follower = ? and " + condition
                + " and held_until <= (select " + now + ") order by due limit ?";
        return session.query(sql, row -> new Waiting(row.getString(1), row.getInt(2)), name, limit);
    }

    /** Takes a space for one call, unless it is no longer due or another call holds it. */
    Optional<Held> hold(Session session, String space, long holder, Duration time) throws SQLException {
        session.update(
                "update crdt_follower_space set holder = ?, held_until = " + now + " + ?"
                        + " where follower = ? and space = ? and due <= " + now + " and held_until <= " + now,
                holder,
                time.toMillis(),
                name,
                space);
        Session.Row<Held> held = row -> new Held(new Waiting(space, row.getInt(1)), holder, row.getLong(2));
        return session
                .query("select failures, changes from crdt_follower_space" + OF_HOLDER, held, name, space, holder)
                .stream()
                .findFirst();
    }

    /** Holds a space for longer. Returns false if another call has taken it. */
    boolean renew(Session session, Held held, Duration time) throws SQLException {
        String sql = "update crdt_follower_space set held_until = " + now + " + ?" + OF_HOLDER;
        return session.update(sql, time.toMillis(), name, held.waiting.key, held.holder) == 1;
    }

    /** Ends a call that has succeeded. A space that has changed meanwhile waits again. */
    void handled(Session session, Held held, Duration quiet) throws SQLException {
        String space = held.waiting.key;
        String delete = "delete from crdt_follower_space" + OF_HOLDER + " and changes = ?";
        session.update(delete, name, space, held.holder, held.changes);
        String again = "update crdt_follower_space set holder = 0, held_until = 0, failures = 0, failure = null,"
                + " since = " + now + ", due = " + now + " + ?" + OF_HOLDER;
        session.update(again, quiet.toMillis(), name, space, held.holder);
    }

    /** Ends a call. Returns false if another call has taken its space. */
    boolean release(Session session, Held held) throws SQLException {
        String sql = "update crdt_follower_space set holder = 0, held_until = 0" + OF_HOLDER;
        return session.update(sql, name, held.waiting.key, held.holder) == 1;
    }

    /** Returns whether a space still waits, and no other process has tried it in the meantime. */
    boolean isUnchanged(Session session, Waiting waiting) throws SQLException {
        String sql = "select 1 from crdt_follower_space where follower = ? and space = ? and failures = ?";
        return !session.query(sql, row -> true, name, waiting.key, waiting.failures)
                .isEmpty();
    }

    /** Returns the spaces that wait and follow a name, in the order of their names. */
    List<Waiting> waitingAfter(Session session, String after, int limit) throws SQLException {
        String sql = "select space, failures from crdt_follower_space where follower = ? and space > ?"
                + " order by space limit ?";
        return session.query(sql, row -> new Waiting(row.getString(1), row.getInt(2)), name, after, limit);
    }

    void handled(Session session, Waiting waiting) throws SQLException {
        session.update("delete from crdt_follower_space where follower = ? and space = ?", name, waiting.key);
    }

    void failed(Session session, Waiting waiting, Duration pause, String failure) throws SQLException {
        String text = failure.substring(0, Math.min(failure.length(), MAX_FAILURE_LENGTH));
        session.update(
                INSERT + now + ", " + now + " + ?, ?, ?)"
                        + " on conflict (follower, space) do update"
                        + " set due = excluded.due, failures = excluded.failures, failure = excluded.failure",
                name,
                waiting.key,
                pause.toMillis(),
                waiting.failures + 1,
                (storesAllText ? text : StorableText.escape(text)).replace('\0', ' '));
    }

    /** Returns how long the space that is due first has waited, if any space waits. */
    Optional<Duration> waitOfFirst(Session session) throws SQLException {
        String sql = "select " + now + " - since from crdt_follower_space where follower = ? order by due limit 1";
        return session.query(sql, row -> Duration.ofMillis(Math.max(0, row.getLong(1))), name).stream()
                .findFirst();
    }

    SpaceFollower.Lag lag(Session session) throws SQLException {
        String sql = "select count(*), count(failure), coalesce(" + now + " - min(since), 0)"
                + " from crdt_follower_space where follower = ?";
        return session.query(
                        sql,
                        row -> new SpaceFollower.Lag(
                                row.getLong(1), row.getLong(2), Duration.ofMillis(Math.max(0, row.getLong(3)))),
                        name)
                .get(0);
    }
}
