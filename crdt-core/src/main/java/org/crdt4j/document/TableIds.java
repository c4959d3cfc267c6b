// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.invoke.MethodType;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.hooks.DeclaredChanges;
import org.jspecify.annotations.Nullable;

/** Converts between the IDs of a table and their texts, which are the names that they would have as the keys of a map. */
@InternalApi
public final class TableIds<I> {

    private final Class<I> type;
    private final KeyForm form;

    private TableIds(Class<I> type) {
        this.type = type;
        form = KeyForm.of(ValueForm.of(type, DeclaredChanges.NONE));
        if (!form.isSupported() || type.isEnum()) { // a constant can have several names
            throw new IllegalArgumentException(type.getName() + " cannot be the class of an ID: take " + KeyForm.IDS);
        }
    }

    /** Returns the conversion for the IDs of a class. */
    @SuppressWarnings("unchecked") // int.class is a Class<Integer>
    public static <I> TableIds<I> of(Class<I> type) {
        return new TableIds<>((Class<I>) MethodType.methodType(type).wrap().returnType());
    }

    /** Returns the class of the IDs. */
    public Class<I> type() {
        return type;
    }

    /** Returns the text of an ID. */
    public String textOf(I id) {
        return form.nameOf(type.cast(Objects.requireNonNull(id, "id")));
    }

    /** Returns the ID with a text, if there is one. */
    public Optional<I> idOf(String text) {
        try {
            return form.keyOf(text, text).filter(type::isInstance).map(type::cast);
        } catch (IncompatibleTypeException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    /** Returns the order of the IDs; null if that is their natural order. */
    public @Nullable Comparator<Object> order() {
        return form.order();
    }
}
