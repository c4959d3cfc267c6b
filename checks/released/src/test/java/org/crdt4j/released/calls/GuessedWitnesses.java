// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The {@link Corrections} for the field by which the last release recognised the deletion of a record. An edit chose that field among the
 * components, and created it empty if it was missing. The mark of the record has replaced it.
 */
final class GuessedWitnesses {
    private static final Pattern EMPTY_FIELD =
            Pattern.compile("Field\\[\"[^\"]*\", [A-Z_]+]=(none|false|0 as Long|\"\"|\\[]|\\{})(, |(?=}))");
    private static final Pattern EMPTY_REPORT = Pattern.compile("Path\\[\\[[^]]*], [A-Z_]+]=none(, |(?=}))");
    private static final Pattern DELETION = Pattern.compile("(clear|delete|removeAll)\\[]");

    private GuessedWitnesses() {}

    /* Only empty fields differ, or reports without a change of content, or the event that such a field took. */
    static boolean leaveNoEmptyField(Difference it) {
        return MarkedRecords.isOfDocument(it)
                && switch (it.aspect()) {
                    case AnyCalls.VALUES ->
                        it.is().length() < it.was().length()
                                && without(EMPTY_FIELD, it.is()).equals(without(EMPTY_FIELD, it.was()));
                    case AnyCalls.CALLBACKS -> contentOf(it.is()).equals(contentOf(it.was()));
                    case AnyCalls.VERSIONS -> MarkedRecords.hasEventsAtFewerSides(it);
                    default -> false;
                };
    }

    /* The stored fields are the same, but the record is absent. */
    static boolean leaveNoHalfRecord(Difference it) {
        if (!MarkedRecords.isOfDocument(it)
                || it.steps().stream()
                        .noneMatch(step ->
                                DELETION.matcher(step.get(AnyCalls.CALL)).find())) {
            return false;
        } else if (it.aspect().equals(AnyCalls.RESULT)) {
            return it.of(AnyCalls.CALL).matches("at \\d; find\\[.*") && it.is().equals("\"none\"");
        }
        String[] was = without(EMPTY_FIELD, it.was()).split(" \\| ", -1);
        String[] is = without(EMPTY_FIELD, it.is()).split(" \\| ", -1);
        return it.aspect().equals(AnyCalls.VALUES)
                && is.length == was.length
                && !List.of(is).equals(List.of(was))
                && IntStream.range(0, is.length)
                        .allMatch(side -> is[side].equals(was[side]) || hides(is[side], was[side]));
    }

    private static boolean hides(String is, String was) {
        return Stream.of(Job.EMPTY, Cart.EMPTY)
                .map(empty -> "[" + Shown.of(empty))
                .anyMatch(start -> is.startsWith(start) && was.endsWith(is.substring(start.length())));
    }

    private static List<String> contentOf(String callbacks) {
        return Stream.of(without(EMPTY_REPORT, callbacks).split("; ", -1))
                .filter(callback -> !callback.isEmpty() && !callback.contains("MapChange[{}, {}, {}]"))
                .toList();
    }

    /* A nested document is empty once its empty fields are gone. */
    private static String without(Pattern entry, String outcome) {
        String rest = entry.matcher(outcome).replaceAll("").replace(", }", "}");
        return rest.equals(outcome) ? rest : without(entry, rest);
    }
}
