// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import android.database.Cursor;
import android.database.SQLException;
import android.database.sqlite.SQLiteCursor;
import android.database.sqlite.SQLiteDatabase;
import android.database.sqlite.SQLiteProgram;
import android.database.sqlite.SQLiteStatement;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a file of SQLite. Statements must run on SQLite 3.18, which API 26 has. Its monitor lets one thread at a time use it.
 *
 * <p>Texts are stored as blobs of UTF-8. Android passes a text as UTF-16, from which SQLite drops a leading byte order mark.
 */
final class Database implements AutoCloseable {

    private final ExclusiveFile file;
    private final SQLiteDatabase sqlite;
    private boolean isClosed;

    private Database(ExclusiveFile file, SQLiteDatabase sqlite) {
        this.file = file;
        this.sqlite = sqlite;
    }

    static Database open(File path) {
        ExclusiveFile file = ExclusiveFile.take(path);
        SQLiteDatabase sqlite = null;
        try {
            int flags = SQLiteDatabase.CREATE_IF_NECESSARY | SQLiteDatabase.NO_LOCALIZED_COLLATORS;
            /* The default handler would delete a damaged file, and the unsent changes with it. */
            sqlite = SQLiteDatabase.openDatabase(file.file.getPath(), null, flags, damaged -> {});
            sqlite.disableWriteAheadLogging();
            return new Database(file, sqlite);
        } catch (SQLException failure) {
            throw new StoreException("cannot open " + path + ": " + failure.getMessage(), failure);
        } finally {
            if (sqlite == null) {
                file.close();
            }
        }
    }

    File file() {
        return file.file;
    }

    /** Runs statements while no other thread uses the database. */
    synchronized <R extends @Nullable Object> R use(Supplier<R> work) {
        if (isClosed) {
            throw new StoreException("the store is closed", null);
        }
        try {
            return work.get();
        } catch (SQLException | IllegalStateException failure) {
            throw new StoreException("cannot use " + file.file + ": " + failure.getMessage(), failure);
        }
    }

    /** Runs statements in a transaction. */
    <R> R write(Supplier<R> work) {
        return use(() -> {
            sqlite.beginTransaction();
            R result;
            try {
                result = work.get();
            } catch (RuntimeException | Error failure) {
                rollBack(failure);
                throw failure;
            }
            sqlite.setTransactionSuccessful();
            sqlite.endTransaction();
            return result;
        });
    }

    /* When the disk is full, SQLite has rolled back by itself, and the complaint about that must not hide the cause. */
    private void rollBack(Throwable cause) {
        try {
            sqlite.endTransaction();
        } catch (SQLException failure) {
            cause.addSuppressed(failure);
        }
    }

    void execute(String sql, @Nullable Object... values) {
        try (SQLiteStatement statement = sqlite.compileStatement(sql)) {
            bind(statement, values);
            statement.execute();
        }
    }

    <R> List<R> query(String sql, Function<Cursor, R> reader, @Nullable Object... values) {
        SQLiteDatabase.CursorFactory bound = (unused, driver, table, query) -> {
            bind(query, values); // rawQuery itself binds only texts
            return new SQLiteCursor(driver, table, query);
        };
        try (Cursor row = sqlite.rawQueryWithFactory(bound, sql, null, "")) {
            List<R> rows = new ArrayList<>();
            while (row.moveToNext()) {
                rows.add(reader.apply(row));
            }
            if (rows.size() != row.getCount()) {
                throw new IllegalStateException("only " + rows.size() + " of " + row.getCount() + " rows were read");
            }
            return rows;
        }
    }

    /** Returns the number in the first row of a query, or 0 if there is none. */
    long number(String sql, @Nullable Object... values) {
        List<Long> rows = query(sql, row -> row.getLong(0), values);
        return rows.isEmpty() ? 0 : rows.get(0);
    }

    /** Runs a pragma, which may have a result. */
    void pragma(String setting) {
        List<Boolean> unused = query("pragma " + setting, row -> true);
    }

    static byte[] bytes(Cursor row, int column) {
        byte[] bytes = row.getBlob(column);
        return bytes == null ? new byte[0] : bytes;
    }

    static String text(Cursor row, int column) {
        return new String(bytes(row, column), StandardCharsets.UTF_8);
    }

    private static void bind(SQLiteProgram statement, @Nullable Object[] values) {
        for (int index = 0; index < values.length; index++) {
            Object value = values[index];
            if (value == null) {
                statement.bindNull(index + 1);
            } else if (value instanceof Number number) {
                statement.bindLong(index + 1, number.longValue());
            } else if (value instanceof String text) {
                statement.bindBlob(index + 1, text.getBytes(StandardCharsets.UTF_8));
            } else {
                statement.bindBlob(index + 1, (byte[]) value);
            }
        }
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            try {
                sqlite.close();
            } finally {
                file.close();
            }
        }
    }
}
