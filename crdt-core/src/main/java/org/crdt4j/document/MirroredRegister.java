// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.register.LastWriterWinsRegister;
import org.jspecify.annotations.Nullable;

/**
 * A register that is written under several names, for versions that know only one of them. Such a version removes only its own copy to write
 * null. So each further copy has a note, which is written last and lists the names: if a copy is missing, the others of that write are void.
 *
 * <p>A field of another kind cannot be copied, as its content would count twice. Its note lists only the name under which it is.
 */
final class MirroredRegister {
    private static final String NOTE = "#copy:";

    private MirroredRegister() {}

    /** Returns the name of the register that notes that another one is a copy. */
    static String noteOf(String name) {
        return NOTE + name;
    }

    static boolean isNote(FieldName field) {
        return field.name().startsWith(NOTE);
    }

    /** Returns whether a field has the name, the kind and the value of a note. The key of a map may have such a name too. */
    static boolean isNote(FieldName field, @Nullable Object value) {
        Object content = value instanceof Optional<?> register ? register.orElse(null) : value;
        return field.kind() == Kind.REGISTER
                && isNote(field)
                && content instanceof List<?> names
                && names.stream().allMatch(String.class::isInstance)
                && (names.size() == 1 || names.contains(notedBy(field)));
    }

    /** Returns the name of which a field is the note; null if it is no note. */
    static @Nullable String notedBy(FieldName field) {
        return isNote(field) ? field.name().substring(NOTE.length()) : null;
    }

    /** Returns the name of a field, or the name of which it is the note. */
    static String subjectOf(FieldName field) {
        return isNote(field) && !field.name().equals(NOTE) ? field.name().substring(NOTE.length()) : field.name();
    }

    private static Place noteOf(Place copy) {
        return copy.beside(noteOf(copy.lastName()));
    }

    static List<Place> notesOf(List<Place> places) {
        List<Place> notes = new ArrayList<>();
        places.forEach(place -> notes.add(noteOf(place)));
        return notes;
    }

    /** Notes that some registers have just been assigned one value. The first of them is the original. */
    static void note(List<Place> copies) {
        notesOf(copies.subList(1, copies.size())).forEach(note -> note.assign(namesOf(copies)));
    }

    /** Like {@link #note}, for copies that have kept their times. A note of the present time would void a concurrent assignment to a copy. */
    static void noteCorrection(List<Place> copies) {
        HybridTimestamp latest = copies.stream()
                .flatMap(copy -> copy.live(Kind.REGISTER).stream())
                .map(SplitField::timeOf)
                .reduce(Place.INITIAL_TIME, HybridTimestamp::max);
        notesOf(copies.subList(1, copies.size())).forEach(note -> note.assignCorrection(namesOf(copies), latest));
    }

    private static List<String> namesOf(List<Place> copies) {
        List<String> names = new ArrayList<>();
        copies.forEach(copy -> names.add(copy.lastName()));
        return List.copyOf(names);
    }

    /** Assigns an initial value to a register, and to its copy if it needs one under another name. */
    static void assignInitial(Place original, @Nullable String copyName, Object value) {
        original.assignInitial(value);
        if (copyName != null && !copyName.equals(original.lastName())) {
            Place copy = original.beside(copyName);
            copy.assignInitial(value);
            noteOf(copy).assignInitial(List.of(original.lastName(), copyName));
        }
    }

    /** Notes that a field which is no register stands for one with another name, unless that is noted already. */
    static void noteOnlyName(Place field, String otherName) {
        Place note = field.beside(noteOf(otherName));
        if (!note.has(Kind.REGISTER) && !field.kinds().isEmpty()) {
            note.assign(List.of(field.lastName()));
        }
    }

    /** Returns the name of the field that stands for a place without being copied to it; null if there is none. */
    static @Nullable String onlyNameOf(Place place) {
        return noteOf(place).storedValue() instanceof List<?> names
                        && names.size() == 1
                        && names.get(0) instanceof String name
                        && !name.isEmpty()
                ? name
                : null;
    }

    /** Returns the original of a register, or null if it is no copy. */
    static @Nullable Place originalOf(Place copy) {
        return noteOf(copy).storedValue() instanceof List<?> names
                        && names.size() > 1
                        && names.get(0) instanceof String name
                        && !name.isEmpty()
                        && !name.equals(copy.lastName())
                ? copy.beside(name)
                : null;
    }

    /**
     * Returns the live registers of one value without those that are void or only copies. The first is the original.
     *
     * @param notes the live notes beside all places of the value
     */
    static List<Object> valid(List<Object> registers, List<Object> notes) {
        List<Object> valid = new ArrayList<>(registers);
        for (Object note : notes) {
            if (((LastWriterWinsRegister<?>) note).value().orElse(null) instanceof List<?> names) {
                HybridTimestamp written = SplitField.timeOf(note);
                int originals = names.size() > registers.size() ? 0 : 1;
                valid.subList(Math.min(originals, valid.size()), valid.size())
                        .removeIf(register -> SplitField.timeOf(register).compareTo(written) <= 0);
            }
        }
        return valid;
    }
}
