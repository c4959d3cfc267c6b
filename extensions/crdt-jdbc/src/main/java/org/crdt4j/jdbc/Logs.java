// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Changed;
import org.crdt4j.spaces.store.Store.Entry;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Log;
import org.crdt4j.spaces.store.Store.Mark;
import org.crdt4j.spaces.store.Store.Snapshot;
import org.jspecify.annotations.Nullable;

/** The statements on spaces that are the same in all databases. */
final class Logs {

    /* One statement: with two, a snapshot in between could take away changes that the first did not reflect. */
    private static final String READ = """
            select generation, pos, tag, null, null, 0 from crdt_space where space = ?
            union all select 0, pos, 0, null, data, 1 from crdt_snapshot where space = ? and pos > ?
            union all select 0, pos, millis, author, data, 2 from crdt_change where space = ? and pos > ?
            """;

    private static final int PART_BYTES = 32 << 20;

    /* For PostgreSQL, which cannot send a value above 512 MiB in one row. Each row has a part, its offset and the length of the whole. */
    private static final String READ_IN_PARTS =
            """
            select generation, pos, tag, author, substring(data from start + 1 for {part}), kind, start, octet_length(data)
            from ({read}) log (generation, pos, tag, author, data, kind),
                generate_series(0, coalesce(octet_length(data), 0), {part}) start
            """.replace("{read}", READ).replace("{part}", String.valueOf(PART_BYTES));

    /* A restore raises the epoch above all earlier positions, so their readers start again. */
    private static final String FEED = """
            select generation, pos, tag, space, feed + (select epoch from crdt_store) from crdt_space
            where feed <> 0 and feed > ? - (select epoch from crdt_store) order by feed limit ?
            """;

    /** After a prefix, this sorts behind all names that start with it. A range has no wildcards to escape, and uses the index. */
    private static final String LAST =
            Character.toString(Character.MAX_CODE_POINT).repeat(Store.MAX_SPACE_LENGTH / 2 + 1);

    private Logs() {}

    /** Reads a head from the first three columns. */
    static Head head(ResultSet row) throws SQLException {
        return new Head(row.getInt(1), row.getLong(2), row.getLong(3));
    }

    static Log read(Session session, String space, long after) throws SQLException {
        return log(session.query(READ, row -> item(row, row.getBytes(5)), space, space, after, space, after));
    }

    /** Reads a log of PostgreSQL whose snapshot or changes are too large for {@link #read}. */
    static Log readInParts(Session session, String space, long after) throws SQLException {
        record Key(int kind, long position) {}
        Map<Key, byte[]> values = new HashMap<>();
        Session.Row<Optional<Object>> reader = row -> {
            int start = row.getInt(7);
            int length = row.getInt(8);
            byte[] value = values.computeIfAbsent(new Key(row.getInt(6), row.getLong(2)), key -> new byte[length]);
            if (start < length) {
                byte[] part = row.getBytes(5);
                System.arraycopy(part, 0, value, start, part.length);
            }
            return start == 0 ? Optional.of(item(row, value)) : Optional.empty();
        };
        return log(session.query(READ_IN_PARTS, reader, space, space, after, space, after).stream()
                .flatMap(Optional::stream)
                .toList());
    }

    private static Log log(List<Object> items) {
        Head head = Head.NONE;
        Snapshot snapshot = null;
        List<Entry> entries = new ArrayList<>();
        for (Object item : items) {
            if (item instanceof Entry entry) {
                entries.add(entry);
            } else if (item instanceof Snapshot found) {
                snapshot = found;
            } else {
                head = (Head) item;
            }
        }
        entries.sort(Comparator.comparingLong(Entry::position));
        return new Log(head, snapshot, entries);
    }

    /** Returns the head, the snapshot or an entry. */
    private static Object item(ResultSet row, byte[] data) throws SQLException {
        return switch (row.getInt(6)) {
            case 0 -> head(row);
            case 1 -> new Snapshot(row.getLong(2), data);
            default -> new Entry(row.getLong(2), Instant.ofEpochMilli(row.getLong(3)), row.getString(4), data);
        };
    }

    /** Both databases know the length of a value without reading it. */
    static long size(Session session, String space) throws SQLException {
        return session.query(
                        "select (select coalesce(sum(length(data)), 0) from crdt_snapshot where space = ?)"
                                + " + (select coalesce(sum(length(data)), 0) from crdt_change where space = ?)",
                        row -> row.getLong(1),
                        space,
                        space)
                .get(0);
    }

    static List<String> list(Session session, String prefix, String after, int limit) throws SQLException {
        return session.query(
                "select space from crdt_space where space >= ? and space < ? and space <> ? and pos > 0 order by space limit ?",
                row -> row.getString(1),
                later(prefix, after),
                prefix + LAST,
                after,
                limit);
    }

    static List<Changed> feed(Session session, long after, int limit) throws SQLException {
        return session.query(
                FEED, row -> new Changed(row.getLong(5), row.getString(4), head(row)), Math.max(0, after), limit);
    }

    /** The first statement locks the space, so the others see all of it. */
    static Head delete(Session session, String now, String space, long tag) throws SQLException {
        List<Head> heads = session.query(
                "insert into crdt_space (space, generation, tag, millis, dirty) values (?, 1, ?, " + now
                        + ", true) on conflict (space) do update"
                        + " set generation = crdt_space.generation + 1, pos = 0, tag = excluded.tag, snapshot_pos = 0, dirty = true,"
                        + " millis = case when crdt_space.millis > excluded.millis then crdt_space.millis else excluded.millis end"
                        + " returning generation, pos, tag",
                Logs::head,
                space,
                tag);
        session.update("delete from crdt_change where space = ?", space);
        session.update("delete from crdt_snapshot where space = ?", space);
        session.update("delete from crdt_mark where space = ?", space);
        return heads.get(0);
    }

    /** Locks a space until the transaction ends, and returns its head. */
    static Head lock(Session session, String space) throws SQLException {
        return session.query(
                        "insert into crdt_space (space) values (?) on conflict (space) do update set pos = crdt_space.pos"
                                + " returning generation, pos, tag",
                        Logs::head,
                        space)
                .get(0);
    }

    /** Writes marks in a transaction. Null deletes one. */
    static void writeMarks(Session session, String space, Map<String, byte @Nullable []> writes) throws SQLException {
        for (Map.Entry<String, byte @Nullable []> write : writes.entrySet()) {
            if (write.getValue() == null) {
                session.update("delete from crdt_mark where space = ? and name = ?", space, write.getKey());
            } else {
                session.update(
                        "insert into crdt_mark (space, name, data) values (?, ?, ?)"
                                + " on conflict (space, name) do update set data = excluded.data",
                        space,
                        write.getKey(),
                        write.getValue());
            }
        }
    }

    static byte @Nullable [] mark(Session session, String space, String name) throws SQLException {
        List<byte[]> found = session.query(
                "select data from crdt_mark where space = ? and name = ?", row -> row.getBytes(1), space, name);
        return found.isEmpty() ? null : found.get(0);
    }

    static List<Mark> marks(Session session, String space, String prefix, String after, int limit) throws SQLException {
        return session.query(
                "select name, data from crdt_mark where space = ? and name >= ? and name < ? and name <> ? order by name limit ?",
                row -> new Mark(space, row.getString(1), row.getBytes(2)),
                space,
                later(prefix, after),
                prefix + LAST,
                after,
                limit);
    }

    static List<Mark> marksNamed(Session session, String name, String afterSpace, int limit) throws SQLException {
        return session.query(
                "select space, data from crdt_mark where name = ? and space > ? order by space limit ?",
                row -> new Mark(row.getString(1), name, row.getBytes(2)),
                name,
                afterSpace,
                limit);
    }

    static List<Mark> marksBetween(Session session, String first, String last, int limit) throws SQLException {
        return session.query(
                "select space, name, data from crdt_mark where name >= ? and name <= ? order by name limit ?",
                row -> new Mark(row.getString(1), row.getString(2), row.getBytes(3)),
                first,
                last,
                limit);
    }

    /** SQLite searches an index by only one of two lower bounds, so a late page would pass all earlier ones. */
    private static String later(String left, String right) {
        return Arrays.compare(left.codePoints().toArray(), right.codePoints().toArray()) > 0 ? left : right;
    }
}
