// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.hooks;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.internal.Shrinking;

/**
 * The part of a codec's histories that the serial form of a document carries, so that its copy finds what the original has written. It has no
 * defaults, which the application's serializer may be unable to write. Classes are matched by name, and never loaded.
 *
 * @param records the components of each record that stores one under another name
 * @param enums for each enum, the present names of its renamed constants by their stored names
 */
@InternalApi
public record Renames(Map<String, List<Component>> records, Map<String, Map<String, String>> enums)
        implements DeclaredChanges {

    static final Renames EMPTY = new Renames(Map.of(), Map.of());

    /** Returns what some declarations rename in some classes. */
    public static Renames of(DeclaredChanges changes, Collection<Class<?>> classes) {
        Renames found = new Renames(new TreeMap<>(), new TreeMap<>());
        for (Class<?> type : classes) {
            List<Component> components = changes.componentsOf(type).stream()
                    .map(each -> new Component(each.names(), each.exists(), null, each.earlyName()))
                    .toList();
            boolean reusesName =
                    components.stream().map(Component::names).distinct().count() < components.size();
            if (reusesName || components.stream().anyMatch(each -> each.names().size() > 1)) {
                found.records.put(type.getName(), components);
            }
            changes.constantsOf(type)
                    .renamed()
                    .forEach((stored, constant) ->
                            found.constantsIn(type.getName()).put(stored, constant.name()));
        }
        return found;
    }

    private Map<String, String> constantsIn(String type) {
        return enums.computeIfAbsent(type, any -> new TreeMap<>());
    }

    /** Returns whether nothing is renamed. */
    public boolean isEmpty() {
        return records.isEmpty() && enums.isEmpty();
    }

    @Override
    public Renames renames() {
        return this;
    }

    @Override
    public List<Component> componentsOf(Class<?> record) {
        return records.getOrDefault(record.getName(), List.of());
    }

    @Override
    public Constants constantsOf(Class<?> type) {
        Map<String, Enum<?>> renamed = new HashMap<>();
        enums.getOrDefault(type.getName(), Map.of()).forEach((stored, present) -> {
            for (Object each : Shrinking.constantsOf(type)) {
                if (each instanceof Enum<?> constant && constant.name().equals(present)) {
                    renamed.put(stored, constant);
                }
            }
        });
        return new Constants(renamed, Map.of(), null);
    }
}
