// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Puts a schema before the names of our tables in a statement, so that the statement does not depend on the search path. The SQL of this
 * module is written with bare names, and each word that begins with {@code crdt_} is a table, unless it follows {@code index}.
 * Thread-safe.
 */
final class TableNames {

    /** Leaves statements as they are. */
    static final TableNames BARE = new TableNames(null);

    private static final Pattern NAME = Pattern.compile("crdt_[a-z_]+");

    /* The module has fewer statements than this. */
    private static final int MAX_KEPT = 500;

    private final @Nullable String schema;

    /* Each commit would otherwise copy its statement, and the driver would compute the hash of that copy. */
    private final Map<String, String> kept = new ConcurrentHashMap<>();

    /** The schema is null for SQLite, which has no search path. */
    TableNames(@Nullable String schema) {
        this.schema = schema;
    }

    @Nullable
    String schema() {
        return schema;
    }

    /** Returns the statement with the schema in it. A name in single quotes, as in a cast to {@code regclass}, gets the schema too. */
    String in(String sql) {
        if (schema == null) {
            return sql;
        }
        String named = kept.get(sql);
        if (named == null) {
            named = withSchema(sql, schema);
            if (kept.size() < MAX_KEPT) {
                kept.put(sql, named);
            }
        }
        return named;
    }

    private static String withSchema(String sql, String schema) {
        String prefix = '"' + schema.replace("\"", "\"\"") + "\".";
        StringBuilder result = new StringBuilder(sql.length() + 8 * prefix.length());
        int copied = 0;
        for (Matcher name = NAME.matcher(sql); name.find(); ) {
            int start = name.start();
            if (follows(sql, start, "'")) {
                result.append(sql, copied, start - 1).append("E'");
                result.append(prefix.replace("\\", "\\\\").replace("'", "''"));
                copied = start;
            } else if (isTable(sql, start, name.end())) {
                result.append(sql, copied, start).append(prefix);
                copied = start;
            }
        }
        return result.append(sql, copied, sql.length()).toString();
    }

    /* A name before a dot refers to a table that the statement has named already. An index is always in the schema of its table. */
    private static boolean isTable(String sql, int start, int end) {
        return !sql.startsWith(".", end)
                && !follows(sql, start, "index ")
                && !follows(sql, start, "index if not exists ");
    }

    private static boolean follows(String sql, int position, String text) {
        return sql.startsWith(text, position - text.length());
    }
}
