// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the names of spaces and the texts of failures into a database of PostgreSQL whose encoding lacks some characters. */
final class StorableText {

    /** Begins an escaped name. No space has a control character in its name. */
    private static final String ESCAPED = "\t";

    private static final Pattern ESCAPE = Pattern.compile("\\\\u([0-9a-f]{4})");
    private static final String UNTRANSLATABLE = "22P05";

    private StorableText() {}

    /** Returns the name itself if the database can store it, and otherwise an escaped form. The session is in a transaction. */
    static String keyOf(Session session, String space) throws SQLException {
        return canStore(session, space) ? space : ESCAPED + escape(space);
    }

    static String spaceOf(String key) {
        if (!key.startsWith(ESCAPED)) {
            return key;
        }
        return ESCAPE.matcher(key.substring(ESCAPED.length()))
                .replaceAll(
                        code -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(code.group(1)))));
    }

    /** Returns a text in ASCII, with the escapes of Java. */
    static String escape(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int index = 0; index < text.length(); index++) {
            char each = text.charAt(index);
            if (each > Byte.MAX_VALUE || each == '\\') {
                escaped.append("\\u").append(HexFormat.of().toHexDigits(each));
            } else {
                escaped.append(each);
            }
        }
        return escaped.toString();
    }

    private static boolean canStore(Session session, String text) throws SQLException {
        if (text.chars().allMatch(each -> each <= Byte.MAX_VALUE)) {
            return true;
        }
        session.execute("savepoint storable");
        boolean isSame = false;
        try {
            isSame = session.query("select ?::text", row -> row.getString(1), text)
                    .contains(text);
        } catch (SQLException failure) {
            if (!UNTRANSLATABLE.equals(failure.getSQLState())) {
                throw failure;
            }
        }
        session.execute("rollback to savepoint storable; release savepoint storable");
        return isSame;
    }
}
