// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.CausalParts;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.hooks.Renames;
import org.crdt4j.internal.Collisions;
import org.crdt4j.internal.ReadOnlyList;
import org.crdt4j.internal.ReadOnlyMap;
import org.crdt4j.internal.ReadOnlySet;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link FormWriter} has written. */
final class FormReader implements WireInput {

    private final WireInput in;
    private final Iterator<Object> ofApplication;
    private int depth;

    FormReader(WireInput in, Iterator<Object> ofApplication) {
        this.in = in;
        this.ofApplication = ofApplication;
    }

    @Override
    public Object readValue() {
        return required(readNullable());
    }

    private static Object required(@Nullable Object value) {
        if (value == null) {
            throw WireInput.corrupt("null in place of a value");
        }
        return value;
    }

    private @Nullable Object readNullable() {
        return readNullable(Math.toIntExact(in.readCount()));
    }

    private @Nullable Object readNullable(int kind) {
        if (kind == FormWriter.SCALAR) {
            return in.readValue();
        } else if (kind == FormWriter.NULL) {
            return null;
        }
        FormWriter.checkDepth(++depth);
        Object value = switch (kind) {
            case FormWriter.OF_APPLICATION -> ofApplication.next();
            case FormWriter.WITH_RENAMES -> readWithRenames();
            case FormWriter.OPTIONAL -> Optional.ofNullable(readNullable());
            case FormWriter.LIST -> new ReadOnlyList<@Nullable Object>(readAll());
            case FormWriter.SET -> new ReadOnlySet<>(new LinkedHashSet<>(readKeys()));
            case FormWriter.MAP -> readMap();
            default -> FormTable.format(kind - FormWriter.FIRST_OF_TABLE).read(this);
        };
        depth--;
        return value;
    }

    private Object readWithRenames() {
        Renames renames = RenamesFormat.read(in);
        Crdt<?, ?> object = (Crdt<?, ?>) readValue();
        CausalParts.adopt(object, renames);
        return object;
    }

    private List<@Nullable Object> readAll() {
        List<@Nullable Object> values = new ArrayList<>();
        for (int left = in.readSize(); left > 0; left--) {
            values.add(readNullable());
        }
        return values;
    }

    private List<@Nullable Object> readKeys() {
        List<@Nullable Object> keys = readAll();
        Collisions.check(keys);
        return keys;
    }

    private Object readMap() {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        readKeys().forEach(key -> map.put(key, readNullable()));
        return new ReadOnlyMap<@Nullable Object, @Nullable Object>(map);
    }

    @Override
    public Object readKey() {
        return readValue();
    }

    @Override
    public @Nullable Object readKeyOrMark() {
        int kind = Math.toIntExact(in.readCount());
        return kind == FormWriter.MARK ? null : required(readNullable(kind));
    }

    @Override
    public long readCount() {
        return in.readCount();
    }

    @Override
    public int readSize() {
        return in.readSize();
    }

    @Override
    public long readSigned() {
        return in.readSigned();
    }

    @Override
    public ReplicaId readReplica() {
        return in.readReplica();
    }

    @Override
    public <T> T readDot(DotReader<T> reader) {
        return in.readDot(reader);
    }

    @Override
    public HybridTimestamp readTimestamp() {
        return in.readTimestamp();
    }

    @Override
    public byte[] readBytes() {
        return in.readBytes();
    }
}
