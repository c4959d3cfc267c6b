// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.error.IncompatibleTypeException;

/** The {@link Corrections} for a name that has one kind in a record, and another one in a call or in the document. */
final class OtherKinds {
    private static final String REFUSAL = "throws " + IncompatibleTypeException.class.getName();
    private static final Pattern FIRST_NAME = Pattern.compile("\\bat\\[\\[\"(\\w+)\"");

    private static final Set<String> COMPONENTS = Stream.of(Job.class, Cart.class)
            .flatMap(type -> Stream.of(type.getRecordComponents()))
            .map(RecordComponent::getName)
            .collect(Collectors.toSet());

    private OtherKinds() {}

    /** The path begins with a name that has a kind already. The call throws, and changes no value. */
    static boolean changeByPathIsRefused(Difference it) {
        return StoredLayouts.isOfDocument(it)
                && namesIn(it.of(AnyCalls.CALL))
                        .anyMatch(name ->
                                COMPONENTS.contains(name) || it.valuesBefore().contains("Field[\"" + name + "\""))
                && it.newer().get(AnyCalls.RESULT).equals(REFUSAL)
                && (it.aspect().equals(AnyCalls.VALUES)
                        ? it.is().equals(it.valuesBefore()) || keepsOnlyTheEarlierCall(it)
                        : it.aspect().equals(AnyCalls.RESULT));
    }

    /* A plain document does not take back the first of two calls in one delta. */
    private static boolean keepsOnlyTheEarlierCall(Difference it) {
        int other = 1 - it.side();
        return it.subject().contains("plain")
                && it.of(AnyCalls.CALL).contains("together")
                && Difference.at(other, it.is()).equals(Difference.at(other, it.was()))
                && it.is().split("Field\\[", -1).length < it.was().split("Field\\[", -1).length;
    }

    /** An earlier change by path has stored a field under the name of a component, while the document had no layout. */
    static boolean readIsRefused(Difference it) {
        return StoredLayouts.isOfDocument(it)
                && List.of(AnyCalls.VALUES, AnyCalls.RESULT).contains(it.aspect())
                && it.steps().stream()
                        .flatMap(step -> namesIn(step.get(AnyCalls.CALL)))
                        .anyMatch(COMPONENTS::contains)
                && (onlyReadsThrow(it) || callWithAClassThrows(it));
    }

    private static boolean onlyReadsThrow(Difference it) {
        return it.aspect().equals(AnyCalls.VALUES)
                && IntStream.range(0, 2)
                        .allMatch(side ->
                                List.of(REFUSAL, Difference.at(side, it.was())).contains(Difference.at(side, it.is())));
    }

    private static boolean callWithAClassThrows(Difference it) {
        return it.newer().get(AnyCalls.RESULT).equals(REFUSAL)
                && it.newer().get(AnyCalls.VALUES).equals(it.valuesBefore())
                && it.of(AnyCalls.CALL).matches("(?s).*(Job|Cart).*");
    }

    private static Stream<String> namesIn(String call) {
        return FIRST_NAME.matcher(call).results().map(name -> name.group(1));
    }
}
