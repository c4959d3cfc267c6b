// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.util.List;
import org.crdt4j.spaces.store.Store.Mark;
import org.jspecify.annotations.Nullable;

/** The table of marks. The caller has the database to itself. */
final class Marks {

    private final Database database;
    private final Values values;

    Marks(Database database, Values values) {
        this.database = database;
        this.values = values;
    }

    byte @Nullable [] get(String space, String name) {
        List<Mark> found = where("space = ? and name = ?", space, name);
        return found.isEmpty() ? null : found.get(0).value();
    }

    List<Mark> withPrefix(String space, String prefix, String after, int limit) {
        return where(
                "space = ? and name >= ? and name < ? and name > ? order by name limit ?",
                space,
                prefix,
                Names.endOf(prefix),
                after,
                limit);
    }

    List<Mark> named(String name, String afterSpace, int limit) {
        return where("name = ? and space > ? order by space limit ?", name, afterSpace, limit);
    }

    private List<Mark> where(String condition, Object... arguments) {
        return database.query(
                "select data, parts, space, name from mark where " + condition,
                row -> new Mark(Database.text(row, 2), Database.text(row, 3), values.read(row)),
                arguments);
    }

    /** Sets a mark, or deletes it if the value is null. "Insert or replace" would not run the trigger that deletes the parts. */
    void set(String space, String name, byte @Nullable [] value) {
        database.execute("delete from mark where space = ? and name = ?", space, name);
        if (value != null) {
            values.insert("insert into mark values (?, ?, ?, ?)", value, space, name);
        }
    }

    void deleteAll(String space) {
        database.execute("delete from mark where space = ?", space);
    }
}
