// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.unreadable;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.store.SyncRules;
import org.jspecify.annotations.Nullable;

/** The types that a replica knows: the built-in ones and those of the application. Thread-safe. */
public final class KnownTypes {

    /* the one type that another module of the library adds */
    private static final String YJS = "operations(yjs-document)";

    private final SyncRules rules;
    private final Function<String, ? extends Optional<? extends CrdtType<?, ?, ?>>> builtin;

    /* replaced by a copy for each new type, since there are few */
    private volatile Map<String, CrdtType<?, ?, ?>> added = Map.of();

    public KnownTypes(
            SyncRules rules,
            Function<String, ? extends Optional<? extends CrdtType<?, ?, ?>>> builtin,
            Collection<CrdtType<?, ?, ?>> types) {
        this.rules = rules;
        this.builtin = builtin;
        types.forEach(this::add);
    }

    /** Adds an application type unless its name is taken. Returns whether it was added. */
    public boolean add(CrdtType<?, ?, ?> type) {
        return !added.containsKey(type.name()) && builtin.apply(type.name()).orElse(null) != type && put(type);
    }

    private synchronized boolean put(CrdtType<?, ?, ?> type) {
        Map<String, CrdtType<?, ?, ?>> more = new HashMap<>(added);
        boolean isNew = more.putIfAbsent(type.name(), type) == null;
        added = Map.copyOf(more);
        return isNew;
    }

    /** Returns the types of the application. */
    public Collection<CrdtType<?, ?, ?>> added() {
        return added.values();
    }

    /** Returns the type with a name, null if this replica has none. */
    @Nullable
    public CrdtType<?, ?, ?> get(String name) {
        if (!rules.hasType(name)) {
            return null;
        }
        CrdtType<?, ?, ?> type = added.get(name);
        return type != null ? type : builtin.apply(name).orElse(null);
    }

    /** Returns whether a type, with all types inside it, is one of the library. */
    public boolean isBuiltin(CrdtType<?, ?, ?> type) {
        return builtin.apply(type.name()).isPresent();
    }

    public IncompatibleTypeException unknown(String name) {
        return new IncompatibleTypeException("this replica has no type '" + name
                + "': register it with Replica.builder(...).type(...), or get a handle of such an object");
    }

    /** Like {@link #find}, but it refuses the types of the application, and so returns only code of the library. */
    public CrdtType<?, ?, ?> findOfLibrary(String name) {
        CrdtType<?, ?, ?> type =
                name.equals(YJS) ? get(name) : builtin.apply(name).orElse(null);
        if (type == null) {
            throw unknown(name);
        }
        return type;
    }

    /** Returns the type that a peer or the storage names. */
    public CrdtType<?, ?, ?> find(String name) {
        CrdtType<?, ?, ?> type = get(name);
        if (type == null) {
            throw unknown(name);
        }
        return type;
    }
}
