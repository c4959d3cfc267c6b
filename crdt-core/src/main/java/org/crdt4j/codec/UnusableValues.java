// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Collection;
import java.util.Comparator;
import java.util.stream.Collectors;
import org.crdt4j.error.IncompatibleTypeException;

/** The exceptions for well-formed values that cannot be used here. */
final class UnusableValues {

    private static final int MAX_CLASSES = 8;
    private static final int MAX_LETTERS = 60;

    private UnusableValues() {}

    /** Creates the exception for a class id that is not registered. */
    static IncompatibleTypeException unregistered(String kind, long id, Collection<KnownClass> registered) {
        return new IncompatibleTypeException("a value of the " + kind + " with the id " + id
                + ", which is not registered here (" + list(registered)
                + "): add .register(TheClass.class, " + id
                + ") to this replica's Codec.builder(), or update this node");
    }

    /** Creates the exception for a class id that belongs to another kind of class here. */
    static IncompatibleTypeException ofAnotherKind(String kind, KnownClass here) {
        return new IncompatibleTypeException("a value of the " + kind + " with the id " + here.id() + ", which is the "
                + Tag.kindOf(here.tag()) + " " + here.type().getName()
                + " here: an id stands for one class at every replica, for as long as there is data with it");
    }

    /** Creates the exception for a tag of a later version. */
    static IncompatibleTypeException unknownTag(int tag) {
        return new IncompatibleTypeException("a value of the kind " + tag
                + ", which this version of crdt4j does not know: update crdt4j at this replica");
    }

    /** Creates the exception for a class that has changed without a declared history. */
    static IncompatibleTypeException changed(KnownClass here, String difference) {
        return new IncompatibleTypeException(describe(here, difference));
    }

    /** Creates the exception for a value that its class does not accept. */
    static IncompatibleTypeException refused(KnownClass here, String difference, Throwable cause) {
        return new IncompatibleTypeException(describe(here, difference), cause);
    }

    private static String describe(KnownClass here, String difference) {
        return "a value of " + here.type().getName() + " (id " + here.id() + ") " + difference;
    }

    private static String list(Collection<KnownClass> registered) {
        if (registered.isEmpty()) {
            return "no class is";
        }
        String first = registered.stream()
                .sorted(Comparator.comparingInt(KnownClass::id))
                .limit(MAX_CLASSES)
                .map(known -> known.id() + " " + known.type().getSimpleName())
                .collect(Collectors.joining(", ", "registered: ", ""));
        int more = registered.size() - MAX_CLASSES;
        return more > 0 ? first + " and " + more + " more" : first;
    }

    /** Returns the beginning of a text from a message, with control characters replaced. */
    static String shorten(String text) {
        String start = text.length() > MAX_LETTERS ? text.substring(0, MAX_LETTERS) + "..." : text;
        return start.replaceAll("[^\\p{Graph} ]", "?");
    }
}
