// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.messages;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One line of the output of a process.
 *
 * @param nanos by {@link System#nanoTime}, which is the same clock in all processes of a host
 */
public record Report(long nanos, Type type, List<String> fields) {
    private static final String MARKER = "report";

    /** The comments name the fields. */
    public enum Type {
        /** Port: the process takes commands. */
        READY,

        /** Number of the command, and its result. */
        ANSWER,

        /** Number of the command, and the exception that it has thrown. */
        FAILURE,

        /** Id, space: a change is about to be made. */
        BEGUN,

        /** Id: its transaction has thrown. */
        ROLLED_BACK,

        /** Id: it was made in memory. */
        MADE,

        /** Id: the file of a client has it. */
        SAVED_ON_DEVICE,

        /** Id: the database has it. */
        CONFIRMED,

        /** Space, reason, ids: the application got a copy of a space whose changes were dropped. */
        LOST,

        /** {@link Promise}, description. */
        VIOLATION
    }

    public static Report now(Type type, Object... fields) {
        return new Report(
                System.nanoTime(),
                type,
                Stream.of(fields)
                        .map(field -> String.valueOf(field).replaceAll("[\t\r\n]", " "))
                        .toList());
    }

    /** Returns nothing for other output, such as a warning of the virtual machine. */
    public static Optional<Report> parse(String line) {
        List<String> words = List.of(line.split("\t", -1));
        boolean isWhole = words.size() >= 4
                && words.get(0).equals(MARKER)
                && words.get(words.size() - 1).equals(MARKER);
        return isWhole
                ? Optional.of(new Report(
                        Long.parseLong(words.get(1)), Type.valueOf(words.get(2)), words.subList(3, words.size() - 1)))
                : Optional.empty();
    }

    /** The marker at the end shows that the process was not killed in the middle of the line. */
    public String toLine() {
        return String.join("\t", MARKER, String.valueOf(nanos), type.name(), String.join("\t", fields), MARKER);
    }

    public String field(int index) {
        return fields.get(index);
    }

    /** Returns the ids in a field or an answer. */
    public static Set<String> ids(String text) {
        return text.isEmpty() ? Set.of() : Set.copyOf(List.of(text.split(",")));
    }
}
