// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.hooks.DeclaredChanges.Component;
import org.crdt4j.hooks.Renames;

/** The bytes of the {@link Renames} in the serial form of a document. */
final class RenamesFormat {

    private static final int MAX_SHARED = 16;

    /* A record is analysed once for each instance of its declarations, so equal ones are shared. */
    private static final Map<Renames, Renames> SHARED = new ConcurrentHashMap<>();

    private RenamesFormat() {}

    static void write(Renames renames, WireOutput out) {
        out.writeSize(renames.records().size());
        renames.records().forEach((type, components) -> {
            out.writeValue(type);
            out.writeSize(components.size());
            for (Component component : components) {
                out.writeValue(component.names());
                out.writeCount(component.exists() ? 1 : 0);
                out.writeValue(Objects.requireNonNullElse(component.earlyName(), ""));
            }
        });
        out.writeValue(renames.enums());
    }

    static Renames read(WireInput in) {
        Renames read = new Renames(new TreeMap<>(), new TreeMap<>());
        for (int left = in.readSize(); left > 0; left--) {
            List<Component> components = new ArrayList<>();
            read.records().put((String) in.readValue(), components);
            for (int more = in.readSize(); more > 0; more--) {
                components.add(readComponent(in));
            }
        }
        ((Map<?, ?>) in.readValue())
                .forEach((type, constants) -> ((Map<?, ?>) constants)
                        .forEach((stored, present) -> read.enums()
                                .computeIfAbsent((String) type, any -> new TreeMap<>())
                                .put((String) stored, (String) present)));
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
