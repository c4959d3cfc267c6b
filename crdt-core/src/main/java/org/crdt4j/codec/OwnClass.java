// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.internal.CollectionClasses;

/** A class for which the application converts instances to a value that can be stored. */
record OwnClass(int id, Class<?> type, Function<Object, ?> writer, Function<Object, ?> reader) implements KnownClass {

    @SuppressWarnings("unchecked")
    static <T, V> OwnClass of(
            Class<T> type, int id, Function<? super T, ? extends V> writer, Function<? super V, ? extends T> reader) {
        if (ValueClasses.isBuiltIn(type)) {
            throw new IllegalArgumentException(
                    type.getName() + " can be stored as it is and needs no codec of its own");
        }
        return new OwnClass(id, type, (Function<Object, ?>) writer, (Function<Object, ?>) reader);
    }

    @Override
    public int tag() {
        return Tag.OWN;
    }

    @Override
    public String describe() {
        return "own codec of " + type.getSimpleName();
    }

    @Override
    public void write(Object value, ValueWriter out) {
        Object stored = writer.apply(value);
        if (stored == null || type.isInstance(stored)) {
            throw new IllegalArgumentException("the writer of " + type.getName() + " (id " + id + ") gives "
                    + (stored == null ? "null" : "another " + type.getSimpleName())
                    + ", where it has to give a value that can be stored");
        }
        out.writeOwnPart(stored);
    }

    @Override
    public Object read(ValueReader in) {
        ValueReader.Doubt outer = in.doubt();
        in.setDoubt(ValueReader.Doubt.NONE);
        Object stored = in.readOwnPart();
        if (in.doubt() == ValueReader.Doubt.NONE) {
            in.setDoubt(outer);
        } else {
            /* The stored value may have kept its unknown parts, but the stored value itself is discarded. */
            in.doubt(() -> UnusableValues.changed(
                    this, "is stored as a value that is not known here in all its parts: update this node"));
        }
        if (stored == null) {
            throw WireInput.corrupt("a value with a custom codec is null");
        }
        Object value;
        try {
            value = instanceOf(stored);
        } catch (Exception refusal) {
            throw UnusableValues.refused(this, "is refused by the reader here", refusal);
        }
        if (!type.isInstance(value)) {
            throw UnusableValues.changed(this, "became something else: the reader has given " + value);
        }
        return value;
    }

    /** Returns what the reader makes of a copy of the writer's result. */
    Object copyOf(Object value, UnaryOperator<Object> copier) {
        return instanceOf(copier.apply(writer.apply(value)));
    }

    /* The compiler gives the reader the class that the writer returns, such as ArrayList. That class is not known at run time. */
    private Object instanceOf(Object stored) {
        try {
            return reader.apply(stored);
        } catch (ClassCastException mismatch) {
            for (Object copy : CollectionClasses.usualCopiesOf(stored)) {
                try {
                    return reader.apply(copy);
                } catch (ClassCastException otherClass) {
                    // the reader may take the next class
                }
            }
            throw mismatch;
        }
    }
}
