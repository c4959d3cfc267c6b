// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.portability;

import java.util.List;

/**
 * One use of something that Android lacks.
 *
 * @param place the class, and after '#' the method or field; a lambda counts as the method that contains it
 * @param missing a type, a member, or an upcast as "A as B"
 */
record Finding(String place, String missing) {

    private static final List<String> ADVICE = Lines.of("advice.txt");

    /** Returns whether a line of adapters.txt allows this use. */
    boolean isAllowedBy(String adapter) {
        String[] words = adapter.split(" +", -1);
        boolean isHere = place.equals(words[0]) || place.startsWith(words[0] + "#") || place.startsWith(words[0] + "$");
        return isHere && (words.length == 1 || missing.contains(words[1]));
    }

    /** Describes the use, and what to write instead. */
    String explain() {
        String advice = ADVICE.stream()
                .map(line -> line.split(" +-> +", 2))
                .filter(rule -> missing.matches(".*(" + rule[0] + ").*"))
                .map(rule -> rule[1])
                .findFirst()
                .orElse("use an API of Java 8, or add a replacement to org.crdt4j.platform");
        return place + " uses " + missing + ": " + advice;
    }
}
