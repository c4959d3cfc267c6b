// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec.kryo;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Input;
import org.crdt4j.internal.CollectionConverter;
import org.jspecify.annotations.Nullable;

/** A range of a message from which Kryo reads primitives; everything else is read by the codec. */
final class StrictInput extends Input {

    private final NestedValues.Reader nested;

    StrictInput(byte[] message, int from, int to, NestedValues.Reader nested) {
        super(message, from, to - from);
        this.nested = nested;
    }

    /** Reads a value that must have a given type, or null. */
    <T> @Nullable T readNested(CollectionConverter collections, Class<T> type) {
        int length = readVarInt(true);
        if (length < 0 || length > limit() - position()) {
            throw new KryoException("a length of " + length + ", but " + (limit() - position()) + " bytes are left");
        }
        Object value = nested.read(position(), position() + length);
        setPosition(position() + length);
        if (value != null) {
            value = collections.convert(value);
            if (!type.isInstance(value)) {
                throw new KryoException(value.getClass().getName() + " in a field of type " + type.getName());
            }
        }
        return type.cast(value);
    }

    @Override
    public @Nullable String readString() {
        return readNested(CollectionConverter.of(String.class), String.class);
    }

    @Override
    public StringBuilder readStringBuilder() {
        throw new KryoException("no string builder is ever written");
    }
}
