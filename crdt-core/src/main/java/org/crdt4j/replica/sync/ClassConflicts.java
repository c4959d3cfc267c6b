// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.Refusal;

/**
 * Finds registered classes whose values would be read without an error, but with their fields mixed up. Values have no names in them, so only
 * the layouts show it.
 *
 * <p>A conflict needs proof: a name that both sides know is at different positions. A name that only one side knows may be a renaming or an
 * addition. Values that cannot be decoded at all are no conflict either, since they are kept as bytes.
 */
public final class ClassConflicts {
    private ClassConflicts() {}

    /** Returns a refusal for each local class that conflicts with one of a peer. */
    static List<Refusal> between(List<ClassLayout> here, List<ClassLayout> there) {
        List<Refusal> conflicts = new ArrayList<>();
        for (ClassLayout mine : here) {
            there.stream()
                    .filter(theirs -> theirs.id() == mine.id())
                    .findFirst()
                    .filter(theirs -> hasMovedFields(mine, theirs) || isOtherClass(mine, theirs, here))
                    .ifPresent(theirs -> conflicts.add(refusal(mine, theirs)));
        }
        return conflicts;
    }

    /** Whether a field of one layout would be read as another field of the other. */
    public static boolean hasMovedFields(ClassLayout one, ClassLayout other) {
        return areMutuallyReadable(one, other)
                && (hasMoved(one, other, name -> name) || hasMoved(one, other, ClassConflicts::withoutClass));
    }

    /* a record reads values with more components; a plain class does not */
    private static boolean areMutuallyReadable(ClassLayout one, ClassLayout other) {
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

    /* the peer has given this id to a class that has another id here */
    private static boolean isOtherClass(ClassLayout mine, ClassLayout theirs, List<ClassLayout> here) {
        return areMutuallyReadable(mine, theirs)
                && !mine.name().equals(theirs.name())
                && Collections.disjoint(mine.firstNames(), theirs.firstNames())
                && here.stream()
                        .anyMatch(other -> other.name().equals(theirs.name())
                                && other.firstNames().equals(theirs.firstNames()));
    }

    private static Refusal refusal(ClassLayout mine, ClassLayout theirs) {
        return new Refusal(
                mine.name(),
                new IncompatibleTypeException("class " + mine.id() + " is stored as " + mine.name() + mine.firstNames()
                        + " here, and as " + PrintableText.escape(theirs.name() + theirs.firstNames())
                        + " at a peer, so each would read the fields of the other wrongly. The two exchange no data"
                        + " until one is corrected: restore the released order and ids, or declare the change in a"
                        + " ClassHistory"));
    }
}
