// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.hooks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.internal.Registrations;
import org.jspecify.annotations.Nullable;

/**
 * The histories of the application's classes, as they were registered with a codec. Documents store records by the names of their
 * components, and use this to follow the same declarations as stored values. Thread-safe.
 */
@InternalApi
public interface DeclaredChanges {

    /** The declarations of an object that has no codec. */
    DeclaredChanges NONE = new DeclaredChanges() {};

    /**
     * A component that a record has or once had.
     *
     * @param names all names that it has had, from the first to the latest
     * @param exists whether the record still has it
     * @param substitute for an added component, its value in older data; for a removed one, the value that older versions read in new data;
     * null if there is none
     * @param earlyName its last name before the history applies to documents in full, which releases up to 0.3.0 may have written; null if
     * it was added after that
     */
    record Component(
            List<String> names,
            boolean exists,
            @Nullable Object substitute,
            @Nullable String earlyName) {}

    /**
     * The changes of an enum.
     *
     * @param renamed the renamed constants, by the names under which they are stored
     * @param removed the replacements of removed constants, by the names of those
     * @param unknown the constant that is shown for those of later versions, or null
     */
    record Constants(
            Map<String, Enum<?>> renamed,
            Map<String, Enum<?>> removed,
            @Nullable Enum<?> unknown) {}

    /** Returns the components of a record in the order of its history, or an empty list if the record is not registered. */
    default List<Component> componentsOf(Class<?> record) {
        return List.of();
    }

    /** Returns whether the history of a Java record has changes, and does not say from where on they apply to documents. */
    default boolean lacksInDocuments(Class<?> record) {
        return false;
    }

    /** Returns the records in which a component was renamed to a name. */
    default List<Class<?>> recordsRenamingTo(String name) {
        return List.of();
    }

    /** Returns the changes of an enum. */
    default Constants constantsOf(Class<?> type) {
        return new Constants(Map.of(), Map.of(), null);
    }

    /** Returns whether a class of the application is registered. */
    default boolean isRegistered(Class<?> type) {
        return false;
    }

    /** Returns these declarations for the values that are stored by name, such as the cases of a sealed type. */
    default Registrations registrations() {
        return type -> false;
    }

    /** Returns a value whose classes only its writer has registered, in a form that the conversion of a sealed type reads. */
    default Optional<Object> contentOf(byte[] unknownValue) {
        return Optional.empty();
    }

    /** Returns the registered enums, records and plain classes that are a type or extend it, in the order of their ids. */
    default List<Class<?>> subclassesOf(Class<?> type) {
        return List.of();
    }

    /** Returns whether values of a class, or of one of its subclasses, can be stored. */
    default boolean canStore(Class<?> type) {
        return true;
    }

    /** Returns whether a record is registered without a custom codec, so that the codec stores each of its components. */
    default boolean storesComponentsOf(Class<?> type) {
        return false;
    }

    /**
     * Refuses a new value if its record has a component whose class cannot be stored, even if that is null or empty in this value.
     *
     * @param isRefused whether the codec has refused the value itself; then this only throws if it can name further classes
     */
    default void checkClassesOf(Object value, boolean isRefused) {}

    /** Returns whether a value was read with components that this version does not know. */
    default boolean hasUnknownParts(Object value) {
        return false;
    }

    /** Returns a value that equals {@code changed}, and is stored with the components of {@code earlier} that this version does not know. */
    default Object withUnknownParts(Object earlier, Object changed) {
        return changed;
    }

    /** Returns whether these are the whole declarations of a codec, which also say what is registered. */
    default boolean isOfCodec() {
        return false;
    }

    /** Returns the part of these declarations that a serialized document keeps. */
    default Renames renames() {
        return Renames.EMPTY;
    }
}
