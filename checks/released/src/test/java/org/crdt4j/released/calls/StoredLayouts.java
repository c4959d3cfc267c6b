// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The {@link Corrections correction} for the layout of a record, whose write takes event numbers. Nearly each history of a document writes
 * a record, so it goes on after this difference, and is compared {@linkplain #withoutNumbers(List) without the numbers}.
 */
final class StoredLayouts {
    private static final Pattern EVENT_NUMBER = Pattern.compile("([{ ][\\d.]+=)\\d+(?=[,}])");
    private static final Pattern VERSION = Pattern.compile("\\{[^{}]*}");

    /* A call that returns the store of a document shows the layout, and all dots. So do its saved bytes. */
    private static final Pattern STORE = Pattern.compile("\\{\\S+ \\([A-Z_]+\\)=KeyStore\\[[^;]*(;\\S[^;]*)*");
    private static final Pattern BYTES = Pattern.compile("(?<=\")\\p{XDigit}{40,}(?=\")");

    private static final String CHANGED = " changed at ";

    private StoredLayouts() {}

    static boolean isOfDocument(Difference it) {
        return it.subject().matches(".* ([dD]ocument|record)");
    }

    static boolean haveOtherNumbers(Difference it) {
        return isOfDocument(it)
                && List.of(AnyCalls.VERSIONS, AnyCalls.CALLBACKS, AnyCalls.RESULT)
                        .contains(it.aspect())
                && !it.is().equals(it.was())
                && withoutNumbers(it.is()).equals(withoutNumbers(it.was()));
    }

    /** Returns a history without event numbers and bytes. Its versions still show which replicas got events in each step. */
    static List<Map<String, String>> withoutNumbers(List<Map<String, String>> steps) {
        List<Map<String, String>> reduced = new ArrayList<>();
        List<String> before = versionsIn(steps.get(0));
        for (Map<String, String> step : steps) {
            List<String> after = versionsIn(step);
            Map<String, String> rest = new HashMap<>(step);
            rest.put(AnyCalls.RESULT, withoutNumbers(step.get(AnyCalls.RESULT)));
            rest.put(AnyCalls.CALLBACKS, withoutNumbers(step.get(AnyCalls.CALLBACKS)));
            rest.put(AnyCalls.VERSIONS, withoutNumbers(step.get(AnyCalls.VERSIONS)) + CHANGED + changed(before, after));
            reduced.add(rest);
            before = after;
        }
        return reduced;
    }

    private static List<String> versionsIn(Map<String, String> step) {
        return VERSION.matcher(step.get(AnyCalls.VERSIONS))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static List<Integer> changed(List<String> before, List<String> after) {
        return IntStream.range(0, after.size())
                .filter(side -> side >= before.size() || !after.get(side).equals(before.get(side)))
                .boxed()
                .toList();
    }

    private static String withoutNumbers(String outcome) {
        String withoutStores = STORE.matcher(outcome).replaceAll("a store");
        return EVENT_NUMBER
                .matcher(BYTES.matcher(withoutStores).replaceAll("bytes"))
                .replaceAll("$1");
    }
}
