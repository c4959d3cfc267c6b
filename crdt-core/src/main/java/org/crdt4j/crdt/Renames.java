// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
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

    private static final int MAX_SHARED = 16;

    /* A record is analysed once for each instance of its declarations, so equal ones are shared. */
    private static final Map<Renames, Renames> SHARED = new ConcurrentHashMap<>();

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

    /** Writes the form that {@link #read} reads. */
    public void write(WireOutput out) {
        out.writeSize(records.size());
        records.forEach((type, components) -> {
            out.writeValue(type);
            out.writeSize(components.size());
            for (Component component : components) {
                out.writeValue(component.names());
                out.writeCount(component.exists() ? 1 : 0);
                out.writeValue(Objects.requireNonNullElse(component.earlyName(), ""));
            }
        });
        out.writeValue(enums);
    }

    /** Reads the form that {@link #write} writes. */
    public static Renames read(WireInput in) {
        Renames read = new Renames(new TreeMap<>(), new TreeMap<>());
        for (int left = in.readSize(); left > 0; left--) {
            List<Component> components = new ArrayList<>();
            read.records.put((String) in.readValue(), components);
            for (int more = in.readSize(); more > 0; more--) {
                components.add(readComponent(in));
            }
        }
        ((Map<?, ?>) in.readValue())
                .forEach((type, constants) -> ((Map<?, ?>) constants)
                        .forEach((stored, present) ->
                                read.constantsIn((String) type).put((String) stored, (String) present)));
        if (SHARED.size() >= MAX_SHARED) {
            SHARED.clear();
        }
        return SHARED.computeIfAbsent(read, same -> same);
    }

    private static Component readComponent(WireInput in) {
        List<String> names =
                ((List<?>) in.readValue()).stream().map(String.class::cast).toList();
        if (names.isEmpty()) {
            throw WireInput.corrupt("a component without a name");
        }
        boolean exists = in.readFlag();
        String early = (String) in.readValue();
        return new Component(List.copyOf(names), exists, null, early.isEmpty() ? null : early);
    }
}
