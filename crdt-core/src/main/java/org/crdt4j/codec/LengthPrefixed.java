// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.time.DateTimeException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.crdt4j.crdt.WireInput;

/**
 * A value preceded by its length in bytes, so that a reader that does not know the tag can skip it.
 *
 * @param writer writes the content
 * @param reader reads the content, which has to consume all of the bytes
 */
record LengthPrefixed<V>(BiConsumer<V, ValueWriter> writer, Function<ValueReader, V> reader) implements ValueFormat<V> {

    /** Returns the format of a value without parts. */
    static <V> LengthPrefixed<V> scalar(BiConsumer<V, ByteWriter> writer, Function<ByteReader, V> reader) {
        return new LengthPrefixed<>((value, out) -> writer.accept(value, out.bytes()), in -> reader.apply(in.bytes()));
    }

    @Override
    public void write(V value, ValueWriter out) {
        int start = out.bytes().size();
        writer.accept(value, out);
        out.bytes().insertVarint(start, out.bytes().size() - start);
    }

    @Override
    public V read(ValueReader in) {
        int length = in.bytes().readLength();
        return in.bytes().upTo(in.bytes().position() + length, () -> readContent(in));
    }

    private V readContent(ValueReader in) {
        try {
            return reader.apply(in);
        } catch (DateTimeException beyond) {
            throw WireInput.corrupt("a date or time that does not exist: " + beyond.getMessage());
        }
    }
}
