// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The types that a runner knows, by their names in cases. Immutable. */
public final class TypeRegistry {

    private static final TypeRegistry EMPTY = new TypeRegistry(Map.of(), Map.of());

    private final Map<String, TypeAdapter<?>> adapters;
    private final Map<String, TypeAdapter<?>> operationBased;

    private TypeRegistry(Map<String, TypeAdapter<?>> adapters, Map<String, TypeAdapter<?>> operationBased) {
        this.adapters = adapters;
        this.operationBased = operationBased;
    }

    /**
     * Returns a registry without types.
     *
     * @return the empty registry
     */
    public static TypeRegistry empty() {
        return EMPTY;
    }

    /** Returns a registry with the types of this project. */
    public static TypeRegistry builtin() {
        return BuiltinAdapters.registry();
    }

    /**
     * Adds a type, or replaces its adapter.
     *
     * @param name its name in cases
     * @return the registry
     */
    public TypeRegistry with(String name, TypeAdapter<?> adapter) {
        return new TypeRegistry(more(adapters, name, adapter), operationBased);
    }

    /**
     * Adds an operation-based flavour of a type, for which the same cases are run as well.
     *
     * @param name the name of the type in cases
     * @return the registry
     */
    public TypeRegistry withOperationBased(String name, TypeAdapter<?> adapter) {
        return new TypeRegistry(adapters, more(operationBased, name, adapter));
    }

    private static Map<String, TypeAdapter<?>> more(
            Map<String, TypeAdapter<?>> known, String name, TypeAdapter<?> adapter) {
        Map<String, TypeAdapter<?>> more = new LinkedHashMap<>(known);
        more.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(adapter, "adapter"));
        return more;
    }

    /** Returns the known types. */
    public Set<String> names() {
        return Set.copyOf(adapters.keySet());
    }

    Optional<TypeAdapter<?>> adapter(String name) {
        return Optional.ofNullable(adapters.get(name));
    }

    Optional<TypeAdapter<?>> operationBased(String name) {
        return Optional.ofNullable(operationBased.get(name));
    }
}
