// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import org.crdt4j.spaces.store.StoreException;

/** The tables and settings of a file. */
final class Schema {

    /* "CRDT" in ASCII, in the header of the file */
    private static final int APPLICATION = 0x43524454;
    private static final int VERSION = 1;

    /* Free pages below both limits stay, since the next changes use them. */
    private static final int LEAST_FREE_PAGES = 8;
    private static final int LEAST_FREE_SHARE = 4;

    private static final String[] TABLES = {
        "create table identity (id integer primary key)",
        "create table space (space blob primary key, generation integer not null, pos integer not null,"
                + " tag integer not null, millis integer not null, feed integer not null) without rowid",
        "create index space_by_feed on space (feed)",
        "create table change (space blob not null, pos integer not null, tag integer not null, millis integer not null,"
                + " author blob, data blob, parts integer, primary key (space, pos))",
        "create table snapshot (space blob primary key, pos integer not null, data blob, parts integer)",
        "create table mark (space blob not null, name blob not null, data blob, parts integer,"
                + " primary key (space, name))",
        "create index mark_by_name on mark (name, space)",
        "create table part (id integer not null, start integer not null, total integer not null, data blob not null,"
                + " primary key (id, start))",
        partsGoWith("change"),
        partsGoWith("snapshot"),
        partsGoWith("mark"),
        "pragma application_id = " + APPLICATION,
        "pragma user_version = " + VERSION
    };

    private Schema() {}

    private static String partsGoWith(String table) {
        return "create trigger parts_of_" + table + " after delete on " + table + " when old.parts is not null"
                + " begin delete from part where id = old.parts; end";
    }

    /** Creates the tables in an empty file, and refuses a file that is not a store. Returns the database. */
    static Database prepare(Database database) {
        boolean isEmpty = database.number("select count(*) from sqlite_master") == 0;
        if (!isEmpty && database.number("pragma application_id") != APPLICATION) {
            throw new StoreException(database.file() + " is another database: give the store a file of its own", null);
        } else if (!isEmpty && database.number("pragma user_version") != VERSION) {
            throw new StoreException(database.file() + " was written by a later version of crdt4j", null);
        }
        /* Without a write-ahead log, the file alone has every commit, so a backup of it is complete. */
        database.pragma("journal_mode = truncate");
        database.pragma("synchronous = full");
        database.pragma("secure_delete = on");
        if (!isEmpty) {
            return database;
        }
        database.pragma("auto_vacuum = incremental");
        database.execute("vacuum"); // the setting needs it if Android has written the header of the file already
        return database.write(() -> {
            for (String statement : TABLES) {
                database.execute(statement);
            }
            return database;
        });
    }

    /** Gives the room of deleted data back to the file system if it is much of the file. */
    static void shrink(Database database) {
        long free = database.number("pragma freelist_count");
        if (free >= LEAST_FREE_PAGES && free >= database.number("pragma page_count") / LEAST_FREE_SHARE) {
            database.pragma("incremental_vacuum");
        }
    }
}
