// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The cases that {@code differences.txt} can name for the random calls. Each states a situation and its new outcome. */
public final class Corrections {
    private static final Map<String, Predicate<Difference>> CASES = Map.ofEntries(
            Map.entry("isEmpty after the last removal", Corrections::emptiedObjectIsEmpty),
            Map.entry("an operation outside of update", Corrections::operationOutsideOfUpdateIsRefused),
            Map.entry("an operation with a future time", TimeCorrections::operationFromTheFutureIsRefused),
            Map.entry("the stored time of a write", TimeCorrections::storedTimeHasMicroseconds),
            Map.entry("two writes in one millisecond", TimeCorrections::microsecondsDecide),
            Map.entry("the mark of a record", MarkedRecords::haveOtherNumbers),
            Map.entry("an empty field after an edit", GuessedWitnesses::leaveNoEmptyField),
            Map.entry("an edit beside a deletion", GuessedWitnesses::leaveNoHalfRecord),
            Map.entry("getters in a write without a trial", Corrections::gettersRunLessOften),
            Map.entry("a peer's time beyond maxSkew", TimeCorrections::writeOfPeerIsAccepted),
            Map.entry("one note for an expiry", Corrections::expiryMakesFewerEvents));

    private static final Set<String> NO_CONTENT = Set.of("{}", "[]", "\"\"", "false", "0 as Long");

    private static final Pattern EVENT_NUMBER = Pattern.compile("(?<=[{ ][12]=)\\d+(?=[,}])");

    private static final Pattern GETTER_CALLS = Pattern.compile("(\\w+)=(\\d+)");

    private Corrections() {}

    /** {@return the cases with some names} */
    public static Map<String, Predicate<Difference>> named(Set<String> names) {
        Map<String, Predicate<Difference>> cases = new TreeMap<>();
        for (String name : names) {
            cases.put(
                    name,
                    Objects.requireNonNull(CASES.get(name), () -> "Corrections lacks the case \"" + name + "\"."));
        }
        return cases;
    }

    /* A step with several changes can fill the object again after it has asked. */
    private static boolean emptiedObjectIsEmpty(Difference it) {
        String call = it.of(AnyCalls.CALL);
        int side = call.startsWith("at 1") ? 1 : 0;
        boolean hasNoContent = Stream.of(it.valuesBefore(), it.of(AnyCalls.VALUES))
                .anyMatch(values -> NO_CONTENT.contains(values.split(" \\| ", -1)[side]));
        int turned = count("false", it.was()) - count("false", it.is());
        return List.of(AnyCalls.RESULT, AnyCalls.CALLBACKS).contains(it.aspect())
                && it.is().replace("true", "false").equals(it.was().replace("true", "false"))
                && turned > 0
                && turned <= count("isEmpty[]", call)
                && (hasNoContent || call.matches("(?s).*(remove|clear|reset|delete).*; isEmpty\\[]; .*"));
    }

    private static boolean operationOutsideOfUpdateIsRefused(Difference it) {
        String refused = Caller.OUTSIDE_OF_UPDATE + "throws " + IllegalStateException.class.getName();
        return it.aspect().equals(AnyCalls.CALLBACKS)
                && it.is().equals(it.was().replace(Caller.OUTSIDE_OF_UPDATE + true, refused));
    }

    private static boolean expiryMakesFewerEvents(Difference it) {
        if (!it.steps().get(0).get(AnyCalls.CALLBACKS).contains(StoredPair.EXPIRES)
                || !it.of(AnyCalls.CALL).matches("at \\d; (maintain|send)")) {
            return false;
        } else if (it.aspect().equals(AnyCalls.PUSHES)) { // a history of records is compared without its event numbers
            return it.is().matches("\\d+") && Integer.parseInt(it.is()) < Integer.parseInt(it.was());
        }
        List<Long> was = numbersIn(it.was());
        List<Long> is = numbersIn(it.is());
        return List.of(AnyCalls.VERSIONS, AnyCalls.CALLBACKS).contains(it.aspect())
                && EVENT_NUMBER
                        .matcher(it.is())
                        .replaceAll("")
                        .equals(EVENT_NUMBER.matcher(it.was()).replaceAll(""))
                && IntStream.range(0, was.size()).allMatch(index -> is.get(index) <= was.get(index));
    }

    private static boolean gettersRunLessOften(Difference it) {
        if (!it.aspect().equals(AnyCalls.GETTERS)
                || !it.subject().matches("handle (record|document)")
                || !it.is().matches("\\{(\\w+=\\d+(, )?)*}")) {
            return false;
        }
        Map<String, Integer> was = callsIn(it.was());
        return callsIn(it.is()).entrySet().stream()
                .allMatch(calls -> calls.getValue() <= was.getOrDefault(calls.getKey(), 0));
    }

    private static Map<String, Integer> callsIn(String getters) {
        Map<String, Integer> calls = new TreeMap<>();
        GETTER_CALLS
                .matcher(getters)
                .results()
                .forEach(getter -> calls.put(getter.group(1), Integer.valueOf(getter.group(2))));
        return calls;
    }

    private static List<Long> numbersIn(String versions) {
        return EVENT_NUMBER
                .matcher(versions)
                .results()
                .map(number -> Long.valueOf(number.group()))
                .toList();
    }

    static int count(String part, String text) {
        return text.split(Pattern.quote(part), -1).length - 1;
    }
}
