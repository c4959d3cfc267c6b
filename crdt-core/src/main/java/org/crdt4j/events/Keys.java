// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.Objects;

/** Checks the IDs and sizes of the application, and makes keys of IDs. */
final class Keys {

    private Keys() {}

    static String checked(String id, String name) {
        if (Objects.requireNonNull(id, name).isEmpty()) {
            throw new IllegalArgumentException(name + " must not be empty");
        }
        return id;
    }

    static int pageSize(int size, String element) {
        if (size < 1) {
            throw new IllegalArgumentException("a page has at least one " + element + ": " + size);
        }
        return size;
    }

    /** Returns an ID as a part of a key whose parts are separated by slashes. */
    static String escaped(String id) {
        return id.replace("%", "%25").replace("/", "%2F");
    }

    static String unescaped(String part) {
        return part.replace("%2F", "/").replace("%25", "%");
    }
}
