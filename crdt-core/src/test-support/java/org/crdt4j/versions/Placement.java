// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.versions;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedDocument;

/** Where an application keeps its jobs. */
enum Placement {
    VALUE(""),
    ELEMENT(""),
    DOCUMENT(""),
    ELEMENT_IN_DOCUMENT("set"),
    ITEM_OF_LIST("list"),
    ITEM_OF_MOVABLE_LIST("movable"),
    ITEM_BY_ID("byId"),
    NESTED("nested"),
    NESTED_BY_KEY("byKey");

    /** The IDs of the jobs. */
    static final List<String> IDS = List.of("alpha", "beta", "gamma");

    /* the component of the holder */
    private final String component;

    Placement(String component) {
        this.component = component;
    }

    boolean isElement() {
        return this == ELEMENT || this == ELEMENT_IN_DOCUMENT;
    }

    /** Returns whether a job can be changed. A value and an element can only be replaced. */
    boolean isEditable() {
        return this != VALUE && !isElement();
    }

    boolean mergesByField() {
        return isEditable() && this != ITEM_OF_LIST && this != ITEM_OF_MOVABLE_LIST;
    }

    /** Adds a job, or replaces the one with its ID. */
    void put(ReplicaObjects objects, Version version, String name, Record job) {
        String id = idOf(job);
        switch (this) {
            case VALUE -> objects.map(name).put(id, job);
            case ELEMENT -> objects.set(name).add(job);
            case DOCUMENT -> objects.document(name + "/" + id).write(job);
            case NESTED -> change(objects.document(name + "/" + id), version, old -> Optional.of(job));
            default -> change(objects.document(name), version, old -> with(old, job));
        }
    }

    private void change(ReplicatedDocument document, Version version, UnaryOperator<Object> change) {
        Record before = document.read(version.holder);
        document.write(before, Version.with(before, Map.of(component, change.apply(Version.get(before, component)))));
    }

    private static Object with(Object jobs, Record job) {
        if (jobs instanceof Map<?, ?> byKey) {
            Map<Object, Object> changed = new HashMap<>(byKey);
            changed.put(idOf(job), job);
            return changed;
        }
        List<Object> changed = new ArrayList<>((Collection<?>) jobs);
        changed.replaceAll(old -> idOf(old).equals(idOf(job)) ? job : old);
        if (!changed.contains(job)) {
            changed.add(job);
        }
        return jobs instanceof Set ? new HashSet<>(changed) : changed;
    }

    /** Returns all jobs, in no particular order. */
    List<Record> read(ReplicaObjects objects, Version version, String name) {
        List<Object> jobs = new ArrayList<>();
        switch (this) {
            case VALUE -> jobs.addAll(objects.map(name).snapshot().values());
            case ELEMENT -> jobs.addAll(objects.set(name).snapshot());
            case DOCUMENT ->
                IDS.forEach(id ->
                        objects.document(name + "/" + id).find(version.job).ifPresent(jobs::add));
            case NESTED ->
                IDS.forEach(id -> ((Optional<?>) held(objects, version, name + "/" + id)).ifPresent(jobs::add));
            case NESTED_BY_KEY -> jobs.addAll(((Map<?, ?>) held(objects, version, name)).values());
            default -> jobs.addAll((Collection<?>) held(objects, version, name));
        }
        return jobs.stream().map(Record.class::cast).toList();
    }

    private Object held(ReplicaObjects objects, Version version, String name) {
        return Version.get(objects.document(name).read(version.holder), component);
    }

    static String idOf(Object job) {
        return (String) Version.get((Record) job, "id");
    }
}
