// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.io.Serializable;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.Set;
import java.util.Spliterator;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/** A decoded set. Kryo can restore it, unlike a read-only view of the JDK, and stores the name of this class. */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // a view of the JDK is written in its place
public final class ReadOnlySet<E extends @Nullable Object> extends AbstractSet<E> implements Serializable {

    private final Set<E> content;

    /** Creates a view of a set that does not change any more. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public ReadOnlySet(Set<E> content) {
        this.content = content;
    }

    @Override
    public int size() {
        return content.size();
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return content.contains(element);
    }

    @Override
    public Iterator<E> iterator() {
        return Collections.unmodifiableSet(content).iterator();
    }

    @Override
    public Spliterator<E> spliterator() {
        return content.spliterator();
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException();
    }

    private Object writeReplace() {
        return Collections.unmodifiableSet(content);
    }
}
