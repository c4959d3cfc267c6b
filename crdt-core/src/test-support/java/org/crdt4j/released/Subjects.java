// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicaObjects;

/** The objects of some workloads, wherever they are kept: in a replica, a directory or Kafka. */
public final class Subjects {
    private static final ClassValue<List<Method>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
        }
    };

    private final List<Workload> workloads = new ArrayList<>();
    private final List<Subject> all = new ArrayList<>();

    /** Loads workloads by the names of their classes, since each version of the library has its own copy of them. */
    public Subjects(List<String> workloadClasses) {
        for (String name : workloadClasses) {
            try {
                Workload workload = Class.forName(name)
                        .asSubclass(Workload.class)
                        .getConstructor()
                        .newInstance();
                workloads.add(workload);
                all.addAll(workload.subjects());
            } catch (ReflectiveOperationException failure) {
                throw new IllegalArgumentException(name, failure);
            }
        }
    }

    List<Workload> workloads() {
        return workloads;
    }

    /** {@return the objects} */
    public List<Subject> all() {
        return all;
    }

    /** {@return the builder, with the types of the workloads} */
    public ReplicaBuilder register(ReplicaBuilder replica) {
        workloads.forEach(workload -> workload.register(replica));
        return replica;
    }

    /** Makes each object large. */
    public void fill(ReplicaObjects objects) {
        all.forEach(subject -> subject.fill().accept(objects));
    }

    /** Makes one change, or a transaction that changes two objects, one of them twice. */
    public void change(ReplicaObjects objects, Consumer<Consumer<ReplicaObjects>> transaction, Random random) {
        Subject one = all.get(random.nextInt(all.size()));
        if (random.nextInt(3) > 0) {
            one.change().accept(objects, random);
            return;
        }
        Subject other = all.get(random.nextInt(all.size()));
        transaction.accept(changes ->
                List.of(one, other, one).forEach(subject -> subject.change().accept(changes, random)));
    }

    /** {@return the value of each object as text, by its name} */
    public Map<String, String> values(ReplicaObjects objects) {
        Map<String, String> values = new TreeMap<>();
        all.forEach(subject -> values.put(subject.name(), text(subject.read().apply(objects))));
        return values;
    }

    /** Returns a text that is the same for equal values and changes, whatever the order of their sets and maps in memory. */
    static String text(Object value) {
        if (value instanceof Set<?> set) {
            return set.stream().map(Subjects::text).sorted().collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
                    .sorted()
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Subjects::text).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof Optional<?> optional) {
            return optional.map(Subjects::text).orElse("none");
        }
        if (value instanceof Record) {
            return COMPONENTS.get(value.getClass()).stream()
                    .map(accessor -> text(component(value, accessor)))
                    .collect(Collectors.joining(" ", "(", ")"));
        }
        return String.valueOf(value);
    }

    private static Object component(Object record, Method accessor) {
        try {
            return accessor.invoke(record);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
