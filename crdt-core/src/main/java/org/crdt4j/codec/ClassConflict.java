// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.IncompatibleTypeException;

/**
 * Two layouts of one class id whose values would be read without an error, but with their fields mixed up. Values have no names in them, so
 * only the layouts show it.
 *
 * <p>A conflict needs proof: a name that both sides know is at different positions, or a class that both know has different ids. Two
 * {@linkplain ClassLayout#isStrict strict} layouts also conflict if they have other names at a position. If one is not strict, that may be a
 * renaming. A further component at the end is no conflict. Nor are values that cannot be decoded at all, since they are kept as bytes.
 *
 * @param here the layout that this process would read with
 * @param there the layout of a peer or of stored data
 */
@InternalApi
public record ClassConflict(ClassLayout here, ClassLayout there) {

    /** {@return whether a field of one layout would be read as another field of the other} */
    public static boolean mixesFieldsUp(ClassLayout one, ClassLayout other) {
        return areMutuallyReadable(one, other)
                && (hasMoved(one, other, name -> name)
                        || hasMoved(one, other, ClassConflict::withoutClass)
                        || (one.isStrict() && other.isStrict() && hasOtherName(one, other)));
    }

    private static boolean hasOtherName(ClassLayout one, ClassLayout other) {
        List<List<String>> left = namesByPosition(one, ClassConflict::withoutClass);
        List<List<String>> right = namesByPosition(other, ClassConflict::withoutClass);
        return IntStream.range(0, Math.min(left.size(), right.size()))
                .anyMatch(position -> Collections.disjoint(left.get(position), right.get(position)));
    }

    /* a record reads values with more components; a plain class does not */
    static boolean areMutuallyReadable(ClassLayout one, ClassLayout other) {
        return one.isRecord() == other.isRecord()
                && (one.isRecord() || one.names().size() == other.names().size());
    }

    private static boolean hasMoved(ClassLayout one, ClassLayout other, UnaryOperator<String> form) {
        List<List<String>> left = namesByPosition(one, form);
        List<List<String>> right = namesByPosition(other, form);
        for (int position = 0; position < Math.min(left.size(), right.size()); position++) {
            List<String> mine = left.get(position);
            List<String> theirs = right.get(position);
            if (Collections.disjoint(mine, theirs) && (isAmong(mine, right) || isAmong(theirs, left))) {
                return true;
            }
        }
        return false;
    }

    private static List<List<String>> namesByPosition(ClassLayout layout, UnaryOperator<String> form) {
        return IntStream.range(0, layout.names().size())
                .mapToObj(position -> List.of(
                        form.apply(layout.firstNames().get(position)),
                        form.apply(layout.names().get(position))))
                .toList();
    }

    private static boolean isAmong(List<String> names, List<List<String>> positions) {
        return positions.stream().anyMatch(others -> !Collections.disjoint(names, others));
    }

    /* the field of a plain class keeps its meaning if only its declaring class is renamed */
    private static String withoutClass(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /**
     * Describes the conflict with another running process.
     *
     * @param peer the other process, such as "the server"
     * @return a message with the remedy
     */
    public String describeWith(String peer) {
        return describe("at " + peer)
                + ", so each would read the fields of the other wrongly. The two exchange no data until one is"
                + " corrected: restore the released names, order and ids, or declare the change in a ClassHistory";
    }

    /**
     * Refuses stored data.
     *
     * @param place where the data is, such as "the store"
     * @return an exception whose message has the remedy
     */
    public IncompatibleTypeException refusalOf(String place) {
        String names = there.firstNames().stream()
                .map(name -> '"' + PrintableText.escape(name) + '"')
                .collect(Collectors.joining(", "));
        String remedy = mixesFieldsUp(here, there)
                ? "Restore the stored order and names, or declare the change by register(" + here.name() + ".class, "
                        + here.id() + ", ClassHistory.start(" + names + ")...)"
                        + (here.name().equals(there.name()) ? "" : ", or give each class the id that it had")
                : "Give each class the id that it had";
        return new IncompatibleTypeException(describe("in " + place)
                + ", so its values would be read wrongly. Nothing was changed. " + remedy
                + ". If the stored order is the wrong one, see Codec.Builder.ignoreStoredOrder");
    }

    private String describe(String where) {
        return "class " + here.id() + " is stored as " + PrintableText.escape(here.name() + here.firstNames())
                + " here, and as " + PrintableText.escape(there.name() + there.firstNames()) + " " + where;
    }
}
