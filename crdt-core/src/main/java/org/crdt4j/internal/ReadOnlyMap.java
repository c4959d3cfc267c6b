// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.io.Serializable;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/** A decoded or copied map. Kryo can restore it, unlike a read-only view of the JDK, and stores the name of this class. */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // a view of the JDK is written in its place
public final class ReadOnlyMap<K extends @Nullable Object, V extends @Nullable Object> extends AbstractMap<K, V>
        implements Serializable {

    private final Map<K, V> content;

    /** Creates a view of a map that does not change any more. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public ReadOnlyMap(Map<K, V> content) {
        this.content = content;
    }

    /** Returns the entries without a protecting view. The caller must not change them. */
    Map<K, V> content() {
        return content;
    }

    @Override
    public int size() {
        return content.size();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return content.containsKey(key);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return content.get(key);
    }

    @Override
    public Set<K> keySet() {
        return Collections.unmodifiableSet(content.keySet());
    }

    @Override
    public Collection<V> values() {
        return Collections.unmodifiableCollection(content.values());
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return content instanceof SharedMap // its entries are immutable, and need no wrappers
                ? Collections.unmodifiableSet(content.entrySet())
                : Collections.unmodifiableMap(content).entrySet();
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        content.forEach(action);
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException();
    }

    private Object writeReplace() {
        return Collections.unmodifiableMap(content);
    }
}
