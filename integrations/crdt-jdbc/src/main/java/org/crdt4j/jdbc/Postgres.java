// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Mark;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL. Whatever carries data is one statement that commits by itself: it costs one round trip, and a process that is paused or cut
 * off while it sends holds no lock. Nothing is set beyond a transaction, so the connections may be the application's, or PgBouncer's.
 *
 * <p>Locks are taken in one order, so there are no deadlocks: the row of the store, identities, spaces by name.
 */
final class Postgres implements Dialect {
    private static final String SERIALIZATION_FAILURE = "40001";

    private static final String NOW = "(date_part('epoch', clock_timestamp()) * 1000)::bigint";

    /** Differs after a promotion, a recovery to a point in time, and the restore of a dump into the same cluster. */
    private static final String TIMELINE =
            "left(pg_walfile_name(pg_current_wal_lsn()), 8) || '/' || 'crdt_identity'::regclass::oid || '/'";

    /** A condition that is always true, and makes the transaction durable and its waiting finite. */
    private static final String GUARDS = "(select set_config('lock_timeout', '20s', true) <> '' and"
            + " (current_setting('synchronous_commit') <> 'off' or set_config('synchronous_commit', 'on', true) <> ''))";

    /** The timeout ends the transaction of a paused process, which would block others. */
    private static final String BEGIN = "begin isolation level read committed;"
            + " set local idle_in_transaction_session_timeout = '5s'; select " + GUARDS;

    /* An array in a subquery hides its length from the planner, which would otherwise plan each small commit again. */
    private static final String APPEND =
            """
            with lease as (
                update crdt_identity set beat = ?, expires = {now} + duration
                where {guards} and id = ? and life = ? and beat >= ? and beat < ? and starts_with(lineage, {timeline})
                returning 1
            ), given as (
                select * from unnest((select ?::text[]), (select ?::int[]), (select ?::int[]), (select ?::int[]))
                    with ordinality as item (space, generation, changes, marks, number)
            ), head as (
                insert into crdt_space as old (space, generation, pos, tag, millis, revision, dirty)
                select space, generation, changes, case when changes > 0 then ? else 0 end, {now}, marks, changes > 0
                from given
                where exists (select from lease)
                    and (generation = 0 or (select true from crdt_space known where known.space = given.space))
                order by space collate "C"
                on conflict (space) do update set
                    pos = old.pos + excluded.pos,
                    tag = case when excluded.dirty then excluded.tag else old.tag end,
                    millis = greatest(old.millis, excluded.millis),
                    revision = old.revision + excluded.revision,
                    dirty = old.dirty or excluded.dirty
                where old.generation = excluded.generation
                returning space, pos, tag, millis
            ), changes as (
                insert into crdt_change (space, pos, tag, millis, author, data)
                select head.space, pos - later, tag, millis, author, data
                from unnest((select ?::text[]), (select ?::int[]), (select ?::text[]), (select ?::bytea[]))
                    as item (space, later, author, data) join head using (space)
            ), marks as (
                insert into crdt_mark (space, name, data)
                select head.space, name, data
                from unnest((select ?::text[]), (select ?::text[]), (select ?::bytea[]))
                    as item (space, name, data) join head using (space)
                on conflict (space, name) do update set data = excluded.data
            )
            select number, pos, tag from head join given using (space)
            union all
            select 0, (select count(pg_notify(?, piece)) from unnest((select ?::text[])) piece), 0 from lease
            """.replace("{now}", NOW).replace("{guards}", GUARDS).replace("{timeline}", TIMELINE);

    /* After waiting for the row, PostgreSQL checks the condition again, and so notices a deletion or a newer snapshot. */
    private static final String SNAPSHOT = """
            with given (space, generation, pos, tag) as (values (?::text, ?::int, ?::bigint, ?::bigint)
            ), locked as (
                update crdt_space old set snapshot_pos = given.pos from given
                where {guards} and old.space = given.space and old.generation = given.generation and old.snapshot_pos <= given.pos
                    and ((old.pos, old.tag) = (given.pos, given.tag)
                        or given.tag = (select tag from crdt_change c where c.space = given.space and c.pos = given.pos))
                returning given.space, given.pos
            ), trimmed as (
                delete from crdt_change where space = (select space from locked) and pos <= (select pos from locked)
            )
            insert into crdt_snapshot (space, pos, data) select space, pos, ? from locked
            on conflict (space) do update set pos = excluded.pos, data = excluded.data
            """.replace("{guards}", GUARDS);

    /* The mark is compared as of the start of the statement. The revision shows whether that still holds once the row is locked. */
    private static final String MARK = """
            with seen as (
                select given.space, given.generation, coalesce(revision, 0) as revision
                from (values (?::text, ?::int)) given (space, generation) left join crdt_space known using (space)
                where {guards} and coalesce(known.generation, 0) = given.generation
                    and (select data from crdt_mark m where m.space = given.space and name = ?) is not distinct from ?::bytea
            ), locked as (
                insert into crdt_space as old (space, generation, revision) select space, generation, revision + 1 from seen
                on conflict (space) do update set revision = excluded.revision
                where old.generation = excluded.generation and old.revision + 1 = excluded.revision
                returning space
            ), removed as (
                delete from crdt_mark where space = (select space from locked) and name = any (?::text[])
            ), written as (
                insert into crdt_mark (space, name, data)
                select space, name, data from locked, unnest(?::text[], ?::bytea[]) as item (name, data)
                on conflict (space, name) do update set data = excluded.data
            )
            select exists (select from locked) from seen
            """.replace("{guards}", GUARDS);

    /* The counter stays locked until the commit, so numbers become visible in order. Writers never touch it. */
    private static final String ADVANCE_FEED =
            """
            with due as (
                select array(select space from crdt_space where dirty order by feed limit {step}) as spaces
            ), counter as (
                update crdt_store set feed = feed + cardinality(spaces) from due
                where cardinality(spaces) > 0 and {guards}
                returning feed - cardinality(spaces) as base, spaces
            ), locked as (
                select space from crdt_space where space = any ((select spaces from counter)::text[])
                order by space for update
            ), numbered as (
                select array(select space from locked) as spaces
            )
            update crdt_space set dirty = false, feed = (select base from counter) + array_position((select spaces from numbered), space)
            where space = any ((select spaces from numbered)::text[]) and dirty
            """.replace("{guards}", GUARDS).replace("{step}", String.valueOf(FEED_STEP));

    private final Connections connections;
    private final Notifications notifications;
    private volatile @Nullable String channel;
    private volatile boolean stricterIsolation;

    Postgres(Connections connections, Notifications notifications) {
        this.connections = connections;
        this.notifications = notifications;
    }

    @Override
    public Database database() {
        return Database.POSTGRESQL;
    }

    /** Where the pool has a stricter isolation, concurrent writers would fail each other. The first such failure shows that. */
    @Override
    public <R extends @Nullable Object> R statement(Session.Work<R> work) throws SQLException {
        if (!stricterIsolation) {
            try {
                return connections.use(true, work);
            } catch (SQLException failure) {
                if (!SERIALIZATION_FAILURE.equals(failure.getSQLState())) {
                    throw failure;
                }
                stricterIsolation = true;
            }
        }
        return transaction(work);
    }

    @Override
    public <R extends @Nullable Object> R transaction(Session.Work<R> work) throws SQLException {
        return connections.use(true, session -> session.transaction(BEGIN, work));
    }

    @Override
    public boolean hasTables(Session session) throws SQLException {
        String encoding = session.text("select current_setting('server_encoding')");
        if (!encoding.equals("UTF8") && !encoding.equals("SQL_ASCII")) {
            throw new IllegalStateException("spaces need a database with the encoding UTF8, but this has " + encoding);
        }
        String sql =
                "select 1 from pg_tables where tablename = 'crdt_store' and schemaname = any (current_schemas(false))";
        return !session.query(sql, row -> true).isEmpty();
    }

    @Override
    public void lockSchema(Session session) throws SQLException {
        session.execute("select pg_advisory_xact_lock(x'63726474346a'::bigint)"); // "crdt4j"
    }

    @Override
    public String now() {
        return NOW;
    }

    @Override
    public String lineage(Session session) throws SQLException {
        return session.text("select " + TIMELINE + " || system_identifier from pg_control_system()");
    }

    /** After an outage every lease looks expired, so the holders get one period to renew theirs. */
    @Override
    public String expired() {
        return "greatest(expires, date_part('epoch', pg_postmaster_start_time()) * 1000 + duration) < " + NOW;
    }

    /** Returns the channel of these tables, as an identifier. Channels belong to a database, which may have a store in each schema. */
    String channel(Session session) throws SQLException {
        String known = channel;
        if (known == null) {
            String schema = session.text(
                    "select relnamespace::regnamespace::text from pg_class where oid = 'crdt_store'::regclass");
            UUID hash = UUID.nameUUIDFromBytes(schema.getBytes(StandardCharsets.UTF_8));
            known = "crdt4j_" + Long.toHexString(hash.getLeastSignificantBits());
            channel = known;
        }
        return known;
    }

    @Override
    public @Nullable Map<String, Head> append(Claim claim, List<Append> batch, long tag) throws SQLException {
        record End(int number, long position, long tag) {}
        List<String> changed = batch.stream()
                .filter(each -> !each.changes().isEmpty())
                .map(Append::space)
                .toList();
        List<Object> values =
                new ArrayList<>(List.of(claim.beat(), claim.identity(), claim.life(), claim.confirmed(), claim.beat()));
        addSpaces(batch, values);
        values.add(tag);
        addChanges(batch, values);
        addMarks(batch, values);
        String[] pieces = notifications.ofChanges(changed, tag, claim.identity());
        List<End> ends = statement(session -> {
            List<Object> all = new ArrayList<>(values);
            all.add(channel(session));
            all.add(pieces);
            return session.query(APPEND, row -> new End(row.getInt(1), row.getLong(2), row.getLong(3)), all.toArray());
        });
        Map<String, Head> heads = new HashMap<>();
        for (End end : ends) {
            if (end.number() > 0) {
                Append append = batch.get(end.number() - 1);
                heads.put(append.space(), new Head(append.generation(), end.position(), end.tag()));
            }
        }
        return ends.isEmpty() ? null : heads;
    }

    private static void addSpaces(List<Append> batch, List<Object> values) {
        values.add(batch.stream().map(Append::space).toArray(String[]::new));
        values.add(batch.stream().mapToInt(Append::generation).toArray());
        values.add(batch.stream().mapToInt(each -> each.changes().size()).toArray());
        values.add(batch.stream().mapToInt(each -> each.marks().size()).toArray());
    }

    private static void addChanges(List<Append> batch, List<Object> values) {
        int count = batch.stream().mapToInt(each -> each.changes().size()).sum();
        String[] spaces = new String[count];
        int[] later = new int[count];
        String[] authors = new String[count];
        byte[][] data = new byte[count][];
        int index = 0;
        for (Append append : batch) {
            int left = append.changes().size();
            for (Change change : append.changes()) {
                spaces[index] = append.space();
                later[index] = --left;
                authors[index] = change.author();
                data[index++] = change.data();
            }
        }
        Collections.addAll(values, spaces, later, authors, data);
    }

    private static void addMarks(List<Append> batch, List<Object> values) {
        List<Mark> marks = new ArrayList<>();
        batch.forEach(append ->
                append.marks().forEach((name, value) -> marks.add(new Mark(append.space(), name, value))));
        values.add(marks.stream().map(Mark::space).toArray(String[]::new));
        values.add(marks.stream().map(Mark::name).toArray(String[]::new));
        values.add(marks.stream().map(Mark::value).toArray(byte[][]::new));
    }

    @Override
    public Map<String, Head> heads(Collection<String> spaces) throws SQLException {
        Object names = spaces.toArray(String[]::new);
        String sql = "select generation, pos, tag, space from crdt_space where space = any (?::text[])";
        Map<String, Head> heads = new HashMap<>();
        statement(session -> session.query(sql, row -> Map.entry(row.getString(4), Logs.head(row)), names))
                .forEach(each -> heads.put(each.getKey(), each.getValue()));
        return heads;
    }

    @Override
    public boolean snapshot(String space, Head head, byte[] data) throws SQLException {
        return statement(
                session -> session.update(SNAPSHOT, space, head.generation(), head.position(), head.tag(), data) == 1);
    }

    @Override
    public boolean mark(
            String space,
            int generation,
            String name,
            byte @Nullable [] expected,
            Map<String, byte @Nullable []> writes)
            throws SQLException {
        String[] removed = writes.keySet().stream()
                .filter(each -> writes.get(each) == null)
                .toArray(String[]::new);
        String[] written = writes.keySet().stream()
                .filter(each -> writes.get(each) != null)
                .toArray(String[]::new);
        byte[][] data = Arrays.stream(written)
                .map(each -> Objects.requireNonNull(writes.get(each)))
                .toArray(byte[][]::new);
        while (true) {
            List<Boolean> done = statement(session -> session.query(
                    MARK, row -> row.getBoolean(1), space, generation, name, expected, removed, written, data));
            if (done.isEmpty() || done.get(0)) {
                return !done.isEmpty();
            }
        }
    }

    @Override
    public void advanceFeed() throws SQLException {
        statement(session -> session.update(ADVANCE_FEED));
    }

    @Override
    public void announceDeletion(Session session, String space, long tag) throws SQLException {
        send(session, notifications.ofChanges(List.of(space), tag, 0));
    }

    @Override
    public void signal(String space, byte[] data) throws SQLException {
        String[] pieces = notifications.ofSignal(space, data);
        statement(session -> send(session, pieces));
    }

    private List<Boolean> send(Session session, String[] pieces) throws SQLException {
        return session.query(
                "select pg_notify(?, piece) from unnest(?::text[]) piece", row -> true, channel(session), pieces);
    }
}
