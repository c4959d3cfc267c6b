// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.internal.Contents;
import org.crdt4j.register.LastWriterWinsRegister;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a value that can be stored under several names: see {@link RecordHistory} and {@link ConstantNames}. The writers of these
 * fields did not see each other's changes, so the fields are combined like concurrent changes of one field.
 *
 * <p>Content is changed where it is, and never moved to the first name: two replicas could do that at the same time and double it.
 */
record SplitField(FieldForm form) {

    /** Returns the value of several live fields that are not documents. */
    Optional<Object> read(List<Object> fields, String name) {
        if (form.kind() == Kind.REGISTER) {
            return form.valueOf(newestOf(fields), name);
        } else if (form.kind() == Kind.COUNTER) {
            return fields.stream()
                    .map(field -> ((ResettableCounter) field).bigValue())
                    .reduce(BigInteger::add)
                    .map(form.form()::counted);
        }
        return fields.stream()
                .flatMap(field -> form.valueOf(field, name).stream())
                .reduce(this::combined);
    }

    static LastWriterWinsRegister<?> newestOf(List<Object> registers) {
        return (LastWriterWinsRegister<?>) Collections.max(registers, Comparator.comparing(SplitField::timeOf));
    }

    static HybridTimestamp timeOf(Object register) {
        return ((LastWriterWinsRegister<?>) register).time().orElse(HybridTimestamp.ZERO);
    }

    private Object combined(Object one, Object other) {
        return switch (form.kind()) {
            case FLAG -> (Boolean) one || (Boolean) other;
            case TEXT, RICH_TEXT -> (String) one + other;
            default -> {
                List<Object> all = new ArrayList<>((Collection<?>) one);
                all.addAll((Collection<?>) other);
                yield one instanceof Set ? Collections.unmodifiableSet(new LinkedHashSet<>(all)) : List.copyOf(all);
            }
        };
    }

    /**
     * Adds the edits that change the value.
     *
     * @param places the places where it can be, beginning with the one under its first name
     */
    void compare(List<Place> places, @Nullable Object before, @Nullable Object after, WritePlan plan) {
        if (form.kind() == Kind.REGISTER) {
            assign(places, null, after, plan);
            return;
        }
        Place first = places.get(0);
        List<Place> others =
                places.stream().skip(1).filter(place -> place.has(form.kind())).toList();
        List<Place> all = new ArrayList<>(others);
        boolean isAssigned = form.kind() == Kind.MULTI_VALUE;
        if (isAssigned || others.isEmpty() || first.has(form.kind()) || form.kind() == Kind.DOCUMENT) {
            all.add(0, first);
        }
        if (after != null && form.kind() == Kind.DOCUMENT) {
            form.document(all, before, after, plan);
        } else if (after == null || isAssigned || all.size() == 1 || after.equals(false)) {
            all.forEach(place -> form.compare(place, before, after, plan));
        } else if (after instanceof Set<?> elements) {
            form.compare(all.get(0), before, after, plan);
            Set<Object> kept = new LinkedHashSet<>(before == null ? Set.of() : (Set<?>) before);
            kept.retainAll(elements);
            others.forEach(place -> form.compare(place, before, kept, plan));
        } else if (after instanceof String || after instanceof List) {
            compareParts(all, unitsOf(before), unitsOf(after), plan);
        } else {
            form.compare(all.get(0), before, after, plan);
        }
    }

    /**
     * Adds the edits that write a register under its first name, and wherever else it is.
     *
     * @param copyName a further name under which it has to be, or null
     */
    void assign(List<Place> places, @Nullable String copyName, @Nullable Object value, WritePlan plan) {
        if (value == null) {
            places.forEach(place -> plan.add(() -> place.removeOnly(Kind.REGISTER)));
            MirroredRegister.notesOf(places).forEach(note -> plan.add(() -> note.removeOnly(Kind.REGISTER)));
            return;
        }
        Place first = places.get(0);
        List<String> copyPath = copyName == null ? null : first.beside(copyName).names();
        List<Place> all = new ArrayList<>(places.subList(1, places.size()));
        all.removeIf(place -> !place.has(Kind.REGISTER) && !place.names().equals(copyPath));
        all.add(0, first);
        all.forEach(place -> form.compare(place, null, value, plan));
        plan.add(
                plan.isCorrection(first)
                        ? () -> MirroredRegister.noteCorrection(all)
                        : () -> MirroredRegister.note(all));
    }

    /* A text or a list is the sequence of its parts. Each part gets the changes of its own range. */
    private void compareParts(List<Place> parts, List<?> before, List<?> after, WritePlan plan) {
        List<Object> present = new ArrayList<>();
        List<Integer> ends = new ArrayList<>();
        for (Place part : parts) {
            present.addAll(unitsOf(form.read(List.of(part)).orNull()));
            ends.add(present.size());
        }
        int startBefore = 0;
        int startAfter = 0;
        for (int index = 0; index < parts.size(); index++) {
            boolean isLast = index == parts.size() - 1;
            int endBefore = isLast ? before.size() : moved(ends.get(index), present, before);
            int endAfter = isLast ? after.size() : moved(endBefore, before, after);
            form.compare(
                    parts.get(index),
                    valueOf(before.subList(startBefore, endBefore)),
                    valueOf(after.subList(startAfter, endAfter)),
                    plan);
            startBefore = endBefore;
            startAfter = endAfter;
        }
    }

    /* Returns where a position is in a changed sequence. A position within the changed range goes to the end of that range. */
    private static int moved(int position, List<?> from, List<?> to) {
        int shorter = Math.min(from.size(), to.size());
        int prefix = 0;
        while (prefix < shorter && Contents.areSame(from.get(prefix), to.get(prefix))) {
            prefix++;
        }
        int suffix = 0;
        while (suffix < shorter - prefix
                && Contents.areSame(from.get(from.size() - 1 - suffix), to.get(to.size() - 1 - suffix))) {
            suffix++;
        }
        return position <= prefix ? position : to.size() - Math.min(suffix, from.size() - position);
    }

    private static List<?> unitsOf(@Nullable Object value) {
        if (value instanceof String text) {
            return text.codePoints().boxed().toList();
        }
        return value == null ? List.of() : new ArrayList<>((List<?>) value);
    }

    private Object valueOf(List<?> units) {
        if (form.kind() != Kind.TEXT && form.kind() != Kind.RICH_TEXT) {
            return units;
        }
        StringBuilder text = new StringBuilder();
        units.forEach(unit -> text.appendCodePoint((Integer) unit));
        return text.toString();
    }
}
