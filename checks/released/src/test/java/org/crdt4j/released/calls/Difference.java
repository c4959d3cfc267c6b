// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One aspect in which a step differs between two versions.
 *
 * @param steps the history on the older version, which ends with the step that differs
 * @param aspect a key of {@link AnyCalls}
 * @param newer that step on the newer version
 */
public record Difference(
        String subject, int seed, List<Map<String, String>> steps, String aspect, Map<String, String> newer) {

    /** {@return what the newer version has for the aspect} */
    public String is() {
        return newer.get(aspect);
    }

    /** {@return what the older version has for the aspect} */
    public String was() {
        return of(aspect);
    }

    /** {@return what the step has for a key on the older version} */
    public String of(String key) {
        return steps.get(steps.size() - 1).get(key);
    }

    /** {@return whether the history has a setting, such as "listeners"} */
    public boolean has(String setting) {
        return List.of(of(AnyCalls.SETTING).split(", ", -1)).contains(setting);
    }

    /** Returns the side that has made the call. The calls that fill an object name none. */
    int side() {
        return of(AnyCalls.CALL).startsWith("at 1") ? 1 : 0;
    }

    /** Returns what one side shows among the values of a step. */
    static String at(int side, String values) {
        String[] sides = values.split(" \\| ", -1);
        return side < sides.length ? sides[side] : "";
    }

    String valuesBefore() {
        return steps.get(Math.max(0, steps.size() - 2)).get(AnyCalls.VALUES);
    }

    Difference with(String outcome) {
        Map<String, String> other = new HashMap<>(newer);
        other.put(aspect, outcome);
        return new Difference(subject, seed, steps, aspect, other);
    }

    @Override
    public String toString() {
        String place = "%s, seed %d (%s), step %d: %s"
                .formatted(subject, seed, of(AnyCalls.SETTING), steps.size() - 1, aspect);
        return Stream.of(place, "from " + valuesBefore(), "call " + of(AnyCalls.CALL), "was  " + was(), "is   " + is())
                .map(line -> line.replace("\n", "\\n"))
                .collect(Collectors.joining("\n    "));
    }
}
