// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.io.Serializable;
import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.RandomAccess;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/** A decoded list. Kryo can restore it, unlike a read-only view of the JDK, and stores the name of this class. */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // a view of the JDK is written in its place
public final class ReadOnlyList<E extends @Nullable Object> extends AbstractList<E>
        implements RandomAccess, Serializable {

    private final List<E> content;

    /** Creates a view of a list that does not change any more. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public ReadOnlyList(List<E> content) {
        this.content = content;
    }

    @Override
    public int size() {
        return content.size();
    }

    @Override
    public E get(int index) {
        return content.get(index);
    }

    /* The inherited forms of these two allocate iterators, each time that a list is compared as a key. */
    @Override
    public boolean equals(@Nullable Object other) {
        return content.equals(other instanceof ReadOnlyList<?> list ? list.content : other);
    }

    @Override
    public int hashCode() {
        return content.hashCode();
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException();
    }

    private Object writeReplace() {
        return Collections.unmodifiableList(content);
    }
}
