// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records what the users of a firm did, and computes without the library what each of them has to see. The entries are numbered in the order
 * of time, and what a user has received is a set of these numbers.
 */
final class FirmLedger {

    /** An entry without changes is a deletion. */
    private record Entry(int number, String name, Map<String, Object> changes, boolean mayLeaveHalf, BitSet seen) {
        boolean isDeletion() {
            return changes.isEmpty();
        }

        boolean replaces(Entry earlier, String field) {
            return seen.get(earlier.number)
                    && (isDeletion() || (changes.containsKey(field) && !AnyFirm.COUNTED.contains(field)));
        }
    }

    private final List<Entry> entries = new ArrayList<>();

    /**
     * Records an edit, and adds it to what its user knows.
     *
     * @param mayLeaveHalf whether such an edit beside a deletion can leave half a record that a release has written
     */
    void edit(BitSet known, String name, Map<String, Object> changes, boolean mayLeaveHalf) {
        entries.add(new Entry(entries.size(), name, changes, mayLeaveHalf, (BitSet) known.clone()));
        known.set(entries.size() - 1);
    }

    void delete(BitSet known, String name) {
        edit(known, name, Map.of(), false);
    }

    List<String> names() {
        return entries.stream().map(Entry::name).distinct().toList();
    }

    private Stream<Entry> of(String name) {
        return entries.stream().filter(entry -> entry.name.equals(name));
    }

    private Stream<Entry> of(String name, BitSet known) {
        return of(name).filter(entry -> known.get(entry.number));
    }

    boolean isUpToDate(BitSet known, String name) {
        return of(name).allMatch(entry -> known.get(entry.number));
    }

    /** Returns the highest number that any user has given to a field. */
    int highest(String name, String field) {
        return of(name).mapToInt(entry -> (int) entry.changes.getOrDefault(field, 0))
                .max()
                .orElse(0);
    }

    /** Returns the values that no later entry has replaced. Counts are added up, and otherwise the latest value that is not null wins. */
    Map<String, Object> fields(BitSet known, String name) {
        Map<String, Object> fields = new TreeMap<>();
        of(name, known)
                .forEach(entry -> entry.changes.forEach((field, value) -> {
                    if (!value.equals("") && of(name, known).noneMatch(later -> later.replaces(entry, field))) {
                        fields.merge(
                                field,
                                value,
                                (old, next) ->
                                        AnyFirm.COUNTED.contains(field) ? (Object) ((int) old + (int) next) : next);
                    }
                }));
        return fields;
    }

    /** Returns whether a record has content, and no deletion has taken its customer or its coupon. */
    boolean isWhole(BitSet known, String name) {
        Map<String, Object> fields = fields(known, name);
        Map<String, Object> first = of(name).findFirst().orElseThrow().changes;
        return !fields.isEmpty()
                && Stream.of("customer", "coupon").filter(first::containsKey).allMatch(fields::containsKey);
    }

    /** Returns what {@code find} may return, where null stands for no record. */
    List<Map<String, Object>> allowed(BitSet known, String name) {
        if (isWhole(known, name)) {
            return List.of(fields(known, name));
        }
        boolean mayBeHalf = of(name, known)
                .anyMatch(entry -> entry.mayLeaveHalf
                        && of(name, known).noneMatch(later -> later.isDeletion() && later.seen.get(entry.number)));
        return mayBeHalf ? Arrays.asList(null, fields(known, name)) : Collections.singletonList(null);
    }
}
