// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.crdt4j.error.IncompatibleTypeException;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the keys of a map in a record and the names of their fields. The name is the text of the key, so integer types are
 * interchangeable. No name is empty: the empty string, and a string that begins with U+0000, get that character in front.
 */
record KeyForm(ValueForm form) {

    static final String SUPPORTED = "a Map whose keys are strings, integers, enums, UUIDs or LocalDates";

    private static final String ESCAPE = "\0";

    boolean isSupported() {
        Class<?> type = form.type();
        return type == String.class
                || ValueForm.isInteger(type)
                || type.isEnum()
                || type == UUID.class
                || type == LocalDate.class;
    }

    String nameOf(@Nullable Object key) {
        return escaped(form.stored(key).toString());
    }

    /** Returns the name for the text of a key. */
    static String escaped(String text) {
        return text.isEmpty() || text.startsWith(ESCAPE) ? ESCAPE + text : text;
    }

    /** Returns the text of the key with a name. Any name that no key has is returned as it is. */
    static String textOf(String name) {
        return name.equals(ESCAPE) || name.startsWith(ESCAPE + ESCAPE) ? name.substring(1) : name;
    }

    /** Returns the names of all fields that can hold the value of a key, beginning with the one that is written. */
    List<String> namesOf(Object key) {
        ConstantNames constants = form.constants();
        return constants == null ? List.of(nameOf(key)) : constants.namesOf(key);
    }

    /** Returns the key of a field, empty if it is an enum constant that this version does not have. */
    Optional<Object> keyOf(String name, String where) {
        if (form.type().isEnum()) {
            return form.shown(name, where);
        }
        Object key = parsed(name);
        if (key == null || !nameOf(key).equals(name)) {
            throw new IncompatibleTypeException("the field " + where + " has a key that is no "
                    + form.type().getName() + ": give a component another name when its class changes");
        }
        return Optional.of(key);
    }

    private @Nullable Object parsed(String name) {
        Class<?> type = form.type();
        try {
            if (type == String.class) {
                return name.startsWith(ESCAPE) ? name.substring(1) : name;
            }
            if (type == UUID.class) {
                return UUID.fromString(name);
            }
            return type == LocalDate.class ? LocalDate.parse(name) : form.exact(new BigInteger(name));
        } catch (IllegalArgumentException | DateTimeException unfit) {
            return null;
        }
    }
}
