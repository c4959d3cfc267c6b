// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A write of a record compares the list that it showed with the stored one, to find what a constructor has moved. That calls getters. */
final class ComparedListCorrection implements Corrections.Correction {

    private static final Pattern COUNT = Pattern.compile("(\\w+)=(\\d+)");

    @Override
    public boolean test(Difference it) {
        if (!it.aspect().equals(AnyCalls.GETTERS)
                || !it.of(AnyCalls.CALL).matches("(?s).*; (write|writeIfPresent|save)\\[.*Job\\[.*Job\\[.*")) {
            return false;
        }
        Map<String, Integer> was = countsIn(it.was());
        Map<String, Integer> is = countsIn(it.is());
        return is.keySet().equals(was.keySet())
                && was.keySet().stream().allMatch(name -> is.get(name) >= was.get(name));
    }

    private static Map<String, Integer> countsIn(String getters) {
        return COUNT.matcher(getters)
                .results()
                .collect(Collectors.toMap(count -> count.group(1), count -> Integer.valueOf(count.group(2))));
    }
}
