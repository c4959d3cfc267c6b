// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.versions;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;

/** Two versions of an application, whose record {@code Job} differs in every way that can be declared. */
public enum Version {
    OLDER(
            Older.Job.class,
            Older.Holder.class,
            Codec.builder()
                    .register(Older.Job.class, 100)
                    .register(Older.State.class, 101, EnumHistory.start().unknown(Older.State.OTHER))
                    .build(),
            Map.of("site", "", "street", "", "age", 7, "size", 1, "name", "", "state", Older.State.OPEN)),
    NEWER(
            Newer.Job.class,
            Newer.Holder.class,
            Codec.builder()
                    .register(Newer.Job.class, 100, Newer.JOB)
                    .register(Newer.State.class, 101, Newer.STATE)
                    .register(Newer.Photo.class, 102)
                    .build(),
            Map.of(
                    "location",
                    "",
                    "way",
                    "",
                    "size",
                    "small",
                    "title",
                    "",
                    "name",
                    "unnamed",
                    "email",
                    "none",
                    "state",
                    Newer.State.OPEN));

    final Class<? extends Record> job;
    final Class<? extends Record> holder;

    @SuppressWarnings("ImmutableEnumChecker") // a codec is immutable
    private final Codec codec;

    /* the values that correspond to the defaults and stand-ins of the other version */
    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<String, Object> neutral;

    Version(Class<? extends Record> job, Class<? extends Record> holder, Codec codec, Map<String, Object> neutral) {
        this.job = job;
        this.holder = holder;
        this.codec = codec;
        this.neutral = neutral;
    }

    public Codec codec() {
        return codec;
    }

    /** Returns a job with some components that are not neutral. */
    Record job(String id, String note, Map<String, ?> components) {
        Map<String, Object> values = new HashMap<>(neutral);
        values.putAll(Map.of("id", id, "note", note));
        values.putAll(components);
        return construct(job, values);
    }

    /** Returns a copy of a record in which some components are replaced. */
    static Record with(Record record, Map<String, ?> components) {
        Map<String, Object> values = new HashMap<>(components);
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            values.putIfAbsent(component.getName(), get(record, component.getName()));
        }
        return construct(record.getClass(), values);
    }

    static Object get(Record record, String component) {
        try {
            return record.getClass().getMethod(component).invoke(record);
        } catch (ReflectiveOperationException failure) {
            throw new LinkageError(failure.getMessage(), failure);
        }
    }

    private static Record construct(Class<? extends Record> type, Map<String, Object> values) {
        Object[] arguments = Arrays.stream(type.getRecordComponents())
                .map(component -> values.get(component.getName()))
                .toArray();
        try {
            return type.cast(type.getConstructors()[0].newInstance(arguments));
        } catch (ReflectiveOperationException failure) {
            throw new LinkageError(failure.getMessage(), failure);
        }
    }
}
