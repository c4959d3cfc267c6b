// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.crdt4j.spaces.store.Store;

/** The bounds of a query for names, which are compared as bytes of UTF-8. */
final class Names {

    private Names() {}

    /** Returns a name, which may be empty here. */
    static String bound(String name) {
        return name.isEmpty() ? name : Store.checkName(name);
    }

    /** Returns the name of a space, which may be empty here. */
    static String spaceBound(String space) {
        return space.isEmpty() ? space : Store.checkSpace(space);
    }

    /** Returns bytes that follow all names with a prefix, and precede all later names. No character has the byte 255. */
    static byte[] endOf(String prefix) {
        byte[] start = prefix.getBytes(StandardCharsets.UTF_8);
        byte[] end = Arrays.copyOf(start, start.length + 1);
        end[start.length] = (byte) 0xFF;
        return end;
    }

    /** Returns the size of a page. SQLite would take a negative one for no limit. */
    static int limit(int limit) {
        if (limit < 0) {
            throw new IllegalArgumentException("a limit is 0 or more, not " + limit);
        }
        return limit;
    }
}
