// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import android.database.Cursor;
import java.time.Instant;
import java.util.List;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.Store.Changed;
import org.crdt4j.spaces.store.Store.Entry;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Log;
import org.crdt4j.spaces.store.Store.Snapshot;

/** The tables of heads, changes and snapshots. The caller has the database to itself. */
final class Logs {

    private final Database database;
    private final Values values;

    Logs(Database database, Values values) {
        this.database = database;
        this.values = values;
    }

    Head head(String space) {
        List<Head> found =
                database.query("select generation, pos, tag from space where space = ?", Logs::headOf, space);
        return found.isEmpty() ? Head.NONE : found.get(0);
    }

    private static Head headOf(Cursor row) {
        return new Head(row.getInt(0), row.getLong(1), row.getLong(2));
    }

    Log read(String space, long after) {
        List<Snapshot> snapshot = database.query(
                "select data, parts, pos from snapshot where space = ? and pos > ?",
                row -> new Snapshot(row.getLong(2), values.read(row)),
                space,
                after);
        List<Entry> entries = database.query(
                "select data, parts, pos, millis, author from change where space = ? and pos > ? order by pos",
                row -> new Entry(
                        row.getLong(2), Instant.ofEpochMilli(row.getLong(3)), Database.text(row, 4), values.read(row)),
                space,
                after);
        return new Log(head(space), snapshot.isEmpty() ? null : snapshot.get(0), entries);
    }

    long size(String space) {
        String sum = "select sum(" + Values.LENGTH + ") from ";
        return database.number(sum + "snapshot where space = ?", space)
                + database.number(sum + "change where space = ?", space);
    }

    List<String> list(String prefix, String after, int limit) {
        return database.query(
                "select space from space where space >= ? and space < ? and space > ? and pos > 0 order by space limit ?",
                row -> Database.text(row, 0),
                prefix,
                Names.endOf(prefix),
                after,
                limit);
    }

    List<Changed> feed(long after, int limit) {
        return database.query(
                "select generation, pos, tag, feed, space from space where feed > ? order by feed limit ?",
                row -> new Changed(row.getLong(3), Database.text(row, 4), headOf(row)),
                after,
                limit);
    }

    /** Appends changes after the head, and returns the new head. */
    Head append(String space, Head before, List<Change> changes, long tag) {
        long millis = Math.max(
                System.currentTimeMillis(), database.number("select millis from space where space = ?", space));
        long position = before.position();
        for (Change change : changes) {
            position++;
            values.insert(
                    "insert into change values (?, ?, ?, ?, ?, ?, ?)",
                    change.data(),
                    space,
                    position,
                    tag,
                    millis,
                    change.author());
        }
        return setHead(space, new Head(before.generation(), position, tag), millis);
    }

    /* The positions of the feed follow the clock, so that they go on above those that a restore has lost. */
    private Head setHead(String space, Head head, long millis) {
        long feed = Math.max(database.number("select max(feed) from space") + 1, System.currentTimeMillis() * 1_000);
        database.execute(
                "insert or replace into space values (?, ?, ?, ?, ?, ?)",
                space,
                head.generation(),
                head.position(),
                head.tag(),
                millis,
                feed);
        return head;
    }

    boolean snapshot(String space, Head seen, byte[] data) {
        Head head = head(space);
        String sameChange = "select count(*) from change where space = ? and pos = ? and tag = ?";
        boolean isOfThisLog = seen.position() > 0
                && seen.generation() == head.generation()
                && (seen.equals(head) || database.number(sameChange, space, seen.position(), seen.tag()) > 0);
        if (isOfThisLog) {
            deleteUpTo(space, seen.position());
            values.insert("insert into snapshot values (?, ?, ?, ?)", data, space, seen.position());
        }
        return isOfThisLog;
    }

    Head delete(String space, long tag) {
        deleteUpTo(space, Long.MAX_VALUE);
        return setHead(space, new Head(head(space).generation() + 1, 0, tag), 0);
    }

    private void deleteUpTo(String space, long position) {
        database.execute("delete from snapshot where space = ?", space);
        database.execute("delete from change where space = ? and pos <= ?", space, position);
    }
}
