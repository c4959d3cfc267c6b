// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;

/**
 * The description of the classes of a process or of stored data. That of stored data has the layouts of every version that may have written
 * it, so one id can have several. All places that store or exchange data compare their descriptions with {@link #conflictsWith}.
 *
 * @param all the layouts, each once
 */
@InternalApi
public record ClassLayouts(List<ClassLayout> all) {

    /** The description of a codec without registered classes, and of data that has no description. */
    public static final ClassLayouts NONE = new ClassLayouts(List.of());

    /** The layouts without the number of a format, as replicas send them to each other. */
    public static final WireFormat<ClassLayouts> WIRE = new WireFormat<>() {
        @Override
        public void write(ClassLayouts layouts, WireOutput out) {
            List<ClassLayout> written = new ArrayList<>();
            for (ClassLayout layout : layouts.all) {
                written.add(layout);
                if (layout.isStrict() && markedPosition(layout) < 0) {
                    written.add(layout);
                }
            }
            out.writeSize(written.size());
            written.forEach(layout -> writeLayout(layout, out));
        }

        @Override
        public ClassLayouts read(WireInput in) {
            List<ClassLayout> layouts = new ArrayList<>();
            for (int left = in.readSize(); left > 0; left--) {
                long id = in.readCount();
                if (id > Integer.MAX_VALUE) {
                    throw WireInput.corrupt("a class with the id " + id);
                }
                String name = readName(in);
                boolean isRecord = in.readFlag();
                List<String> firstNames = new ArrayList<>();
                List<String> names = new ArrayList<>();
                boolean isMarked = false;
                for (int more = in.readSize(); more > 0; more--) {
                    String first = readName(in);
                    String latest = readName(in);
                    isMarked |= latest.equals(first);
                    firstNames.add(first);
                    names.add(latest.isEmpty() ? first : latest);
                }
                ClassLayout layout = new ClassLayout((int) id, name, isRecord, firstNames, names, isMarked);
                boolean isRepeated =
                        !layouts.isEmpty() && layouts.get(layouts.size() - 1).equals(layout);
                layouts.add(isRepeated ? layout.withStrict(true) : layout);
            }
            return new ClassLayouts(layouts);
        }
    };

    private static final byte FORMAT = 1;

    /* What identifies a class whatever its id is. */
    private record Signature(String name, List<String> firstNames) {
        Signature(ClassLayout layout) {
            this(layout.name(), layout.firstNames());
        }
    }

    /** Removes repeated layouts. One that is repeated is strict if any of its copies is. */
    public ClassLayouts {
        Map<ClassLayout, ClassLayout> distinct = new LinkedHashMap<>();
        all.forEach(layout ->
                distinct.merge(layout.withStrict(false), layout, (one, other) -> one.isStrict() ? one : other));
        all = List.copyOf(distinct.values());
    }

    /* Release 1.4.0 has to read a strict layout, so the mark is something that it accepts and never writes: a latest name that is spelled
     * out although it equals the first one. A layout that has no such position, and gets -1 here, is written twice instead. */
    private static int markedPosition(ClassLayout layout) {
        return IntStream.range(0, layout.names().size())
                .filter(position ->
                        layout.names().get(position).equals(layout.firstNames().get(position)))
                .findFirst()
                .orElse(-1);
    }

    private static void writeLayout(ClassLayout layout, WireOutput out) {
        int marked = layout.isStrict() ? markedPosition(layout) : -1;
        out.writeCount(layout.id());
        out.writeValue(layout.name());
        out.writeCount(layout.isRecord() ? 1 : 0);
        out.writeSize(layout.names().size());
        for (int position = 0; position < layout.names().size(); position++) {
            String first = layout.firstNames().get(position);
            String latest = layout.names().get(position);
            out.writeValue(first);
            out.writeValue(latest.equals(first) && position != marked ? "" : latest);
        }
    }

    /** {@return the description of the classes that a codec has registered} */
    public static ClassLayouts of(Codec codec) {
        return new ClassLayouts(codec.layouts());
    }

    /** {@return whether no class is described} */
    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** {@return these layouts, followed by the others that are new} */
    public ClassLayouts with(ClassLayouts others) {
        return new ClassLayouts(Stream.concat(all.stream(), others.all.stream()).toList());
    }

    /** {@return whether {@link #with} would add nothing} */
    public boolean covers(ClassLayouts others) {
        return others.without(all).isEmpty();
    }

    /** {@return those of these layouts that have one of some ids} */
    public ClassLayouts only(Set<Integer> ids) {
        return new ClassLayouts(
                all.stream().filter(layout -> ids.contains(layout.id())).toList());
    }

    /** {@return these layouts except some} A strict one also stands for the same layout that is not strict. */
    public ClassLayouts without(Collection<ClassLayout> others) {
        return new ClassLayouts(all.stream()
                .filter(layout -> !others.contains(layout) && !others.contains(layout.withStrict(true)))
                .toList());
    }

    /** {@return these stored layouts except those that a codec {@linkplain Codec.Builder#ignoreStoredOrder ignores}} */
    public ClassLayouts heededBy(Codec codec) {
        return new ClassLayouts(all.stream()
                .filter(layout -> !codec.ignoresStoredOrder(layout.id(), layout.firstNames()))
                .toList());
    }

    /**
     * Returns the description that stored data has once a codec may write to it.
     *
     * @param place where the data is, for the message
     * @throws org.crdt4j.error.IncompatibleTypeException if the codec would read the data wrongly
     */
    public ClassLayouts admitting(Codec codec, String place) {
        ClassLayouts own = of(codec);
        ClassLayouts stored = heededBy(codec);
        List<ClassConflict> conflicts = own.conflictsWith(stored);
        if (!conflicts.isEmpty()) {
            throw conflicts.get(0).refusalOf(place);
        }
        return stored.with(own);
    }

    /** {@return each pair of one of these layouts and one of the others that would read each other's values wrongly} */
    public List<ClassConflict> conflictsWith(ClassLayouts there) {
        Map<Integer, List<ClassLayout>> theirsById = there.all.stream().collect(Collectors.groupingBy(ClassLayout::id));
        Map<Signature, Set<Integer>> idsHere = idsBySignature();
        Map<Signature, Set<Integer>> idsThere = there.idsBySignature();
        List<ClassConflict> conflicts = new ArrayList<>();
        for (ClassLayout mine : all) {
            for (ClassLayout theirs : theirsById.getOrDefault(mine.id(), List.of())) {
                if (ClassConflict.mixesFieldsUp(mine, theirs)
                        || areOtherClasses(mine, hasOtherId(mine, idsThere), theirs, hasOtherId(theirs, idsHere))) {
                    conflicts.add(new ClassConflict(mine, theirs));
                }
            }
        }
        return conflicts;
    }

    /** {@return a message for each class of a codec that differs from these stored layouts without a history that explains it} */
    public List<String> undeclaredChangesIn(Codec codec) {
        return UndeclaredChanges.between(codec, this);
    }

    private Map<Signature, Set<Integer>> idsBySignature() {
        return all.stream()
                .collect(
                        Collectors.groupingBy(Signature::new, Collectors.mapping(ClassLayout::id, Collectors.toSet())));
    }

    private static boolean hasOtherId(ClassLayout layout, Map<Signature, Set<Integer>> ids) {
        return ids.getOrDefault(new Signature(layout), Set.of()).stream().anyMatch(id -> id != layout.id());
    }

    /* If the two share a field, one may be the other under a new name, whose successor has taken the old name and a new id. Then only both
     * moves together are proof. */
    private static boolean areOtherClasses(
            ClassLayout mine, boolean hasMineMoved, ClassLayout theirs, boolean hasTheirsMoved) {
        if (!ClassConflict.areMutuallyReadable(mine, theirs) || mine.name().equals(theirs.name())) {
            return false;
        }
        return Collections.disjoint(mine.firstNames(), theirs.firstNames())
                ? hasMineMoved || hasTheirsMoved
                : hasMineMoved && hasTheirsMoved;
    }

    /** {@return the stored form: the number of its format, and the layouts} */
    public byte[] toBytes() {
        byte[] layouts = Codec.standard().encode(WIRE, this);
        byte[] bytes = new byte[1 + layouts.length];
        bytes[0] = FORMAT;
        System.arraycopy(layouts, 0, bytes, 1, layouts.length);
        return bytes;
    }

    /**
     * Reads the stored form.
     *
     * @throws CorruptDataException if it is damaged, or has another format
     */
    public static ClassLayouts parse(byte[] bytes) {
        String problem = "the description of the classes is damaged, or was written by a newer version of crdt4j";
        if (bytes.length == 0 || bytes[0] != FORMAT) {
            throw new CorruptDataException(problem);
        }
        try {
            return Codec.standard().decode(WIRE, Arrays.copyOfRange(bytes, 1, bytes.length));
        } catch (CrdtException damage) {
            throw new CorruptDataException(problem, damage);
        }
    }

    private static String readName(WireInput in) {
        if (in.readValue() instanceof String name) {
            return name;
        }
        throw WireInput.corrupt("something else in the place of a name");
    }
}
