// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a record since it was first stored. Components are stored by position, so the codec has to know the first list of
 * components and all later changes:
 *
 * <pre>{@code
 * ClassHistory.start("name", "city")  // record Customer(String name, String city)
 *         .added("email", "")         // record Customer(String name, String city, String email)
 *         .renamed("city", "town")    // record Customer(String email, String name, String town)
 * }</pre>
 *
 * <p>Only append to a history: add a line for each change, in the order in which the changes were released, and do not edit earlier lines.
 * The order of the components in the source code does not matter.
 *
 * <p>The history also applies where the record is read from or written to a document. There a component keeps the field with its first name,
 * and paths, plain values and change reports use that name. Put {@link #inDocuments} before the changes of such a record; a document refuses a record whose history has changes and lacks that call.
 *
 * <p>For an ordinary class, only {@link #renamed} is possible. Its fields have names like {@code Customer.city}, with the simple name of the
 * declaring class, so renaming a superclass is a change too.
 *
 * <p>Immutable.
 *
 * <p>A value that the older version can represent is stored with exactly that version's bytes. Until {@code removed} is replaced with
 * {@code dropped}, each value that has the component takes about 150 bytes more memory.
 *
 * <p>Replicas detect undeclared changes when they exchange digests: {@code Reaction.refusals()} names the class, and {@code
 * stats().refused()} counts an {@code IncompatibleTypeException}. Pushes over your own transport that precede the first digest pass
 * unchecked. The messages of {@code deltasSince} and {@code messagesSince} describe their own classes.
 *
 * <p>Two versions conflict if a component has changed its position, if a position has another name that no history declares, or if a class
 * has changed its number. It is a known fault that a conflict is not detected in these cases:
 *
 * <ul>
 *   <li>The data is in the bytes of a {@code DeltaEncoder}, or of {@code encode} with a {@code WireFormat} instead of a type.
 *   <li>The class is an unregistered case of a sealed type, and its values are in a list, a set or a map.
 *   <li>The data passes through a replica that lacks the class.
 *   <li>A replica opens its storage with classes that have changed their numbers.
 * </ul>
 *
 * <p>A document stores the names and kinds of its components. It refuses a class that has lost a component with content and gained an
 * undeclared one, or whose component has another kind than its content. If you do not need that content, remove it with {@code
 * at(name).removeOnly(kind)}. Classes count as versions of each other only if they have the same simple name, and upload rules do not make
 * this check. It is a known fault that a rename is not refused if the class has another name too, or if the document was written only by
 * path, in JSON, as the initial content of a space, or by release 2.0.0 or older. The component then reads as absent, its content is kept,
 * and {@code hiddenParts} has its path.
 *
 * <p>A register that holds only a default needs no migration to another kind. An older version throws for a document that has been
 * migrated, or that has a map value of a kind that {@code valuesAs} has added.
 *
 * <p>A class that only one version has registered is no conflict. Classes that conflict have these effects:
 *
 * <ul>
 * <li>Opening a storage, a store of spaces or Kafka topics throws, and the message shows the history to declare. Running processes are not
 * affected. The store of a device is refused only if it has values of the class or work that was set aside, or if another program has it open.
 * <li>A client is {@code OFFLINE} with the reason {@code CONFLICTING_CLASSES}. Its {@code confirm} and {@code synced} fail, and it keeps trying
 * to connect. A node reports {@code REFUSED_DATA}. The receiver of {@code deltasSince} applies nothing if the messages have values of the class.
 * <li>Saved bytes, a snapshot of an {@code OpReplica}, an export, or a Kafka record of {@code CrdtSerdes} are refused if they have values of the class.
 * The deserializer throws a {@code SerializationException}.
 * </ul>
 *
 * <p>To keep the other changes of a replica that ran a wrong version, remove the values of the class there and call {@code exportTo}. Then
 * import the file into a corrected replica that has a new storage. On a device, open the store with the class that wrote it, and write the
 * values to a new store. If the wrong version was the first to describe the data, call {@link Codec.Builder#ignoreStoredOrder}.
 *
 * <p>A case of a sealed type is stored by number once it is registered. A version that has not registered it still reads it in the records of its
 * documents. It finds the names in the description of the classes, which it gets from a replica of the new version, an export or its server, and
 * keeps in its storage. That does not work if the version runs on release 0.5.0, or gets no description, as with Kafka. Nor
 * does it work if the version reads the case by path, as JSON, or inside a class that it has registered, if the case is an enum, or if the case is
 * in a {@code Map} without {@code MergeByKey} that this version changes. The version then stores and forwards the value, but does not show it.
 */
public final class ClassHistory {

    private final List<Part> parts;

    private final boolean isInDocuments;

    private ClassHistory(List<Part> parts, boolean isInDocuments) {
        this.parts = List.copyOf(parts);
        this.isInDocuments = isInDocuments;
    }

    /** The current status of a component. */
    enum Fate {
        /** It exists. */
        PRESENT,
        /** It was removed; the values of replicas that still have it are passed on. */
        REMOVED,
        /** It was removed, and its values are discarded. */
        DROPPED
    }

    /**
     * One position in the stored form.
     *
     * @param names the names that the component has had, in order
     * @param fate its status
     * @param isAdded whether it is missing in older values
     * @param absent its value in these
     * @param standIn the value that other replicas read if the component was removed
     * @param earlyName its last name before {@link #inDocuments}; null if it was added after that
     */
    record Part(
            List<String> names,
            Fate fate,
            boolean isAdded,
            @Nullable Object absent,
            @Nullable Object standIn,
            @Nullable String earlyName) {

        /** Returns the original name. */
        String first() {
            return names.get(0);
        }

        /** Returns the current or last name. */
        String name() {
            return names.get(names.size() - 1);
        }

        Part named(String newName, boolean isEarly) {
            List<String> longer = new ArrayList<>(names);
            longer.add(newName);
            return new Part(List.copyOf(longer), fate, isAdded, absent, standIn, isEarly ? newName : earlyName);
        }

        Part gone(Fate newFate, @Nullable Object newStandIn) {
            return new Part(names, newFate, isAdded, absent, newStandIn, earlyName);
        }
    }

    /**
     * Starts a history with the components of the class when it was first registered.
     *
     * @param components the names of the components, in order; for a plain class, the names of the fields, in any order
     * @return a history without changes
     */
    public static ClassHistory start(String... components) {
        if (new HashSet<>(Arrays.asList(components)).size() < components.length) {
            throw new IllegalArgumentException("a name is repeated in " + Arrays.toString(components));
        }
        return new ClassHistory(
                Arrays.stream(components)
                        .map(name -> new Part(List.of(name), Fate.PRESENT, false, null, null, name))
                        .toList(),
                false);
    }

    /**
     * Declares that the following changes apply to documents in full. Put it directly after {@link #start}, unless documents have been
     * written with this record while its history lacked the call: then put it after the changes that the record had at that time. If a
     * history has changes and lacks this call, each read and write of its Java record in a document throws an {@link IllegalArgumentException}.
     *
     * <p>A change before this line leaves the meaning of such documents as it was: the
     * default of an added component does not apply in a document, and a name that two components have had belongs to the later one. A
     * renamed register is written under both names. Stored values are not affected.
     *
     * @return the extended history
     */
    public ClassHistory inDocuments() {
        return new ClassHistory(parts, true);
    }

    /**
     * Adds a component. Values that were stored earlier have the default. Replicas that do not know the component yet read the rest of the
     * value, and pass the component on.
     *
     * <p>A key of a map, an element of a set, and the value of a {@code maxRegister} or {@code minRegister} are compared with others. A replica
     * has to read all of their components, or two different records would become equal. So an older version can read such a record only while
     * its added components have their defaults.
     *
     * <p>If an older version changes an item of a list without ids in a document, the added components are kept as long as the changed item
     * resembles the old one. An item that shares few words with the one that it replaces counts as a new item, and gets the defaults. The items
     * of a list that merges by id always keep all fields.
     *
     * <p>If another component had this name first, the two need different fields in a document. So the name of the new field ends with the
     * component's position in the history, as in {@code age#4}. Use that name in paths and maps.
     *
     * @param whereAbsent the default, which must have the type of the component; null if the constructor accepts it
     * @return the extended history
     */
    public ClassHistory added(String name, @Nullable Object whereAbsent) {
        checkFree(name);
        List<Part> longer = new ArrayList<>(parts);
        longer.add(new Part(List.of(name), Fate.PRESENT, true, whereAbsent, null, isInDocuments ? null : name));
        return new ClassHistory(longer, isInDocuments);
    }

    /**
     * Removes a component. If other replicas still have it, its values are passed on.
     *
     * <p>Do not remove components from a record that is a key of a map, an element of a set, or the value of a {@code maxRegister} or
     * {@code minRegister}. These are compared with others, and two different records would become equal.
     *
     * <p>In a document, an existing field stays, and an older version can go on using it. In a new document, the stand-in is stored as
     * a register, which any write of the older version replaces. In a value, passing the component on takes memory; see
     * {@link #dropped}.
     *
     * @param standIn the value that replicas with the component read in values written from now on
     * @return the extended history
     */
    public ClassHistory removed(String name, @Nullable Object standIn) {
        return replace(name, part -> part.gone(Fate.REMOVED, standIn));
    }

    /**
     * Removes a component and discards its values instead of passing them on. Replace {@link #removed} with this when no replica has the
     * component any more, and none will return to a version that has it.
     *
     * @param standIn the same value as before
     * @return the extended history
     */
    public ClassHistory dropped(String name, @Nullable Object standIn) {
        return replace(name, part -> part.gone(Fate.DROPPED, standIn));
    }

    /**
     * Renames a component.
     *
     * @param from the previous name
     * @param to the new name
     * @return the extended history
     */
    public ClassHistory renamed(String from, String to) {
        checkFree(to);
        return replace(from, part -> part.named(to, !isInDocuments));
    }

    private void checkFree(String name) {
        Objects.requireNonNull(name, "name");
        if (parts.stream()
                .anyMatch(part -> part.fate() == Fate.PRESENT && part.name().equals(name))) {
            throw new IllegalArgumentException("there is a component '" + name + "' already: " + this);
        }
    }

    private ClassHistory replace(String name, UnaryOperator<Part> change) {
        List<Part> changed = new ArrayList<>(parts);
        for (int index = 0; index < changed.size(); index++) {
            Part part = changed.get(index);
            if (part.fate() == Fate.PRESENT && part.name().equals(name)) {
                changed.set(index, change.apply(part));
                return new ClassHistory(changed, isInDocuments);
            }
        }
        throw new IllegalArgumentException("there is no component '" + name + "' at this point: " + this);
    }

    /** Returns whether there are changes, and nothing says what they mean in documents. */
    boolean lacksInDocuments() {
        return !isInDocuments
                && parts.stream()
                        .anyMatch(part -> part.isAdded()
                                || part.fate() != Fate.PRESENT
                                || part.names().size() > 1);
    }

    /** Returns the positions in the stored form, in order. */
    List<Part> parts() {
        return parts;
    }

    /** Returns the names of the existing components. */
    List<String> present() {
        return parts.stream()
                .filter(part -> part.fate() == Fate.PRESENT)
                .map(Part::name)
                .toList();
    }

    /** Returns the existing components. */
    @Override
    public String toString() {
        return present().toString();
    }
}
