// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.CausalParts;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.Ownership;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.document.Document;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.hooks.Renames;
import org.crdt4j.internal.Collisions;
import org.crdt4j.map.NestingMap;
import org.jspecify.annotations.Nullable;

/** Writes a message in which each value begins with its kind, and sets the values of the application aside for its serializer. */
final class FormWriter implements WireOutput {

    static final int SCALAR = 0;
    static final int OF_APPLICATION = 1;
    static final int NULL = 2;
    static final int OPTIONAL = 3;
    static final int LIST = 4;
    static final int SET = 5;
    static final int MAP = 6;
    static final int WITH_RENAMES = 7;
    static final int MARK = 8;
    static final int FIRST_OF_TABLE = 16;

    private static final int MAX_DEPTH = 128;

    /* The codec returns these as instances of the same class. */
    private static final Set<Class<?>> SCALARS = Set.of(
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            Instant.class,
            Duration.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class);

    private final WireOutput out;
    private final List<Object> ofApplication;
    private int depth;

    FormWriter(WireOutput out, List<Object> ofApplication) {
        this.out = out;
        this.ofApplication = ofApplication;
    }

    static void checkDepth(int depth) {
        if (depth > MAX_DEPTH) {
            throw new LimitExceededException("a value is nested deeper than " + MAX_DEPTH + ", or contains itself");
        }
    }

    private static boolean isScalar(Object value) {
        return isScalarClass(value.getClass());
    }

    static boolean isScalarClass(Class<?> type) {
        return type == String.class || SCALARS.contains(type);
    }

    /* The types and the codec create such collections themselves, and Kryo cannot restore most of them. No variable can have their classes,
     * so another read-only collection can take their place. */
    private static boolean isReadOnly(Object collection) {
        String name = collection.getClass().getName();
        return !(collection instanceof SortedSet || collection instanceof SortedMap)
                && (name.startsWith("java.util.ImmutableCollections$")
                        || name.startsWith("java.util.Collections$Unmodifiable")
                        || name.startsWith("java.util.Collections$Singleton")
                        || name.startsWith("java.util.Collections$Empty")
                        || name.startsWith("org.crdt4j."));
    }

    @Override
    public void writeValue(@Nullable Object value) {
        if (value == null) {
            out.writeCount(NULL);
        } else if (isScalar(value)) {
            out.writeCount(SCALAR);
            out.writeValue(value);
        } else {
            checkDepth(++depth);
            writeComposite(value);
            depth--;
        }
    }

    private void writeComposite(Object value) {
        int number = FormTable.numberOf(value);
        if (number >= 0) {
            Ownership.checkStandalone(value);
            writeRenames(value);
            out.writeCount(FIRST_OF_TABLE + (long) number);
            FormTable.format(number).write(value, this);
        } else if (value instanceof Optional<?> optional) {
            out.writeCount(OPTIONAL);
            writeValue(optional.orElse(null));
        } else if (value instanceof List<?> list && isReadOnly(list)) {
            writeAll(LIST, list);
        } else if (value instanceof Set<?> set && isReadOnly(set)) {
            Collisions.check(set);
            writeAll(SET, set);
        } else if (value instanceof Map<?, ?> map && isReadOnly(map)) {
            Collisions.check(map.keySet());
            writeAll(MAP, map.keySet());
            map.values().forEach(this::writeValue);
        } else {
            out.writeCount(OF_APPLICATION);
            ofApplication.add(value);
        }
    }

    /* Only documents need them, and all other forms stay readable for 0.6.0. */
    private void writeRenames(Object value) {
        if (value instanceof NestingMap<?, ?, ?, ?, ?> map && value instanceof Mergeable<?> typed) {
            Renames renames = CausalParts.historiesOf(map).renames();
            if (!renames.isEmpty()
                    && typed.crdtType().name().contains(Document.type().name())) {
                out.writeCount(WITH_RENAMES);
                RenamesFormat.write(renames, out);
            }
        }
    }

    private void writeAll(int kind, Collection<?> values) {
        out.writeCount(kind);
        out.writeSize(values.size());
        values.forEach(this::writeValue);
    }

    @Override
    public void writeKey(Object key) {
        writeValue(key);
    }

    @Override
    public void writeMark() {
        out.writeCount(MARK);
    }

    /* No reader depends on the order of keys, so those without bytes keep the order that they have. */
    @Override
    public byte[] keyBytes(Object key) {
        return isScalar(key) ? out.keyBytes(key) : new byte[0];
    }

    @Override
    public void writeCount(long number) {
        out.writeCount(number);
    }

    @Override
    public void writeSize(int size) {
        out.writeSize(size);
    }

    @Override
    public void writeSigned(long number) {
        out.writeSigned(number);
    }

    @Override
    public void writeReplica(ReplicaId replica) {
        out.writeReplica(replica);
    }

    @Override
    public void writeDot(ReplicaId origin, long counter) {
        out.writeDot(origin, counter);
    }

    @Override
    public void writeTimestamp(HybridTimestamp time) {
        out.writeTimestamp(time);
    }

    @Override
    public void writeBytes(byte[] content) {
        out.writeBytes(content);
    }
}
