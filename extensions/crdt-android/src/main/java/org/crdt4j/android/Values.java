// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import android.database.Cursor;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps values of any size in the columns {@code data} and {@code parts}. Android reads no row above the size of a cursor's window, which is 2
 * MB on most devices. So a large value goes into the table {@code part}, from which a trigger deletes it with its row.
 */
final class Values {

    /** The length of the value of a row, in SQL. */
    static final String LENGTH = "ifnull(length(data), (select total from part where id = parts and start = 0))";

    private static final int LARGEST_IN_ROW = 32 << 10;
    private static final int PART_BYTES = 256 << 10;

    private final Database database;

    Values(Database database) {
        this.database = database;
    }

    /** Inserts a row. The last two parameters of the statement are {@code data} and {@code parts}. */
    void insert(String sql, byte[] value, Object... others) {
        @Nullable Object[] columns = Arrays.copyOf(others, others.length + 2);
        if (value.length <= LARGEST_IN_ROW) {
            columns[others.length] = value;
        } else {
            columns[others.length + 1] = insertParts(value);
        }
        database.execute(sql, columns);
    }

    private long insertParts(byte[] value) {
        long id = database.number("select max(id) from part") + 1;
        for (int start = 0; start < value.length; ) {
            int end = start + Math.min(PART_BYTES, value.length - start);
            database.execute(
                    "insert into part values (?, ?, ?, ?)",
                    id,
                    start,
                    value.length,
                    Arrays.copyOfRange(value, start, end));
            start = end;
        }
        return id;
    }

    /** Returns the value of a row whose first two columns are {@code data} and {@code parts}. */
    byte[] read(Cursor row) {
        if (row.isNull(1)) {
            return Database.bytes(row, 0);
        }
        long id = row.getLong(1);
        long length = database.number("select total from part where id = ? and start = 0", id);
        if (length <= LARGEST_IN_ROW || length > Integer.MAX_VALUE) {
            throw missingPart();
        }
        byte[] value = new byte[(int) length];
        for (int start = 0; start < value.length; ) {
            List<byte[]> found = database.query(
                    "select data from part where id = ? and start = ?", part -> Database.bytes(part, 0), id, start);
            byte[] part = found.isEmpty() ? new byte[0] : found.get(0);
            if (part.length == 0 || part.length > value.length - start) {
                throw missingPart();
            }
            System.arraycopy(part, 0, value, start, part.length);
            start += part.length;
        }
        return value;
    }

    private static IllegalStateException missingPart() {
        return new IllegalStateException("the file is damaged: a part of a value is missing");
    }
}
