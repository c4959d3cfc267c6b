// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.versions;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;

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

    interface Older {
        enum State {
            OPEN,
            DONE,
            CANCELLED,
            CLOSED,
            OTHER
        }

        record Job(
                String id,
                String note,
                String site,
                String street,
                String from,
                String to,
                int age,
                Integer size,
                String name,
                State state) {}

        record Holder(
                Optional<Job> nested,
                Set<Job> set,
                @MergeAs(Kind.LIST) List<Job> list,
                @MergeAs(Kind.MOVABLE_LIST) List<Job> movable,
                @MergeByKey Map<String, Job> byKey) {}
    }

    interface Newer {
        ClassHistory JOB = ClassHistory.start(
                        "id", "note", "site", "street", "from", "to", "age", "size", "name", "state")
                .renamed("site", "location")
                .renamed("street", "road")
                .renamed("road", "way")
                .removed("age", 7)
                .removed("size", 1)
                .added("size", "small")
                .renamed("name", "title")
                .added("name", "unnamed")
                .added("email", "none")
                .added("photo", null);

        EnumHistory STATE = EnumHistory.start().renamed("DONE", State.COMPLETED).removed("CANCELLED", State.CLOSED);

        enum State {
            OPEN,
            IN_REVIEW,
            COMPLETED,
            CLOSED,
            OTHER
        }

        record Photo(String file) {}

        record Job(
                String id,
                String note,
                String location,
                String way,
                String to,
                String from,
                String size,
                String title,
                String name,
                State state,
                String email,
                @MergeAs(Kind.REGISTER) Photo photo) {}

        record Holder(
                Optional<Job> nested,
                Set<Job> set,
                @MergeAs(Kind.LIST) List<Job> list,
                @MergeAs(Kind.MOVABLE_LIST) List<Job> movable,
                @MergeByKey Map<String, Job> byKey) {}
    }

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
            throw new AssertionError(failure);
        }
    }

    private static Record construct(Class<? extends Record> type, Map<String, Object> values) {
        Object[] arguments = Arrays.stream(type.getRecordComponents())
                .map(component -> values.get(component.getName()))
                .toArray();
        try {
            return type.cast(type.getConstructors()[0].newInstance(arguments));
        } catch (ReflectiveOperationException failure) {
            throw new AssertionError(failure);
        }
    }
}
