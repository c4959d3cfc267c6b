// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;

/**
 * The classes with which an application has opened tables, so that a write of JSON or by path finds the class of its document. Thread-safe.
 *
 * <p>An application may have a table for each user, so only the first {@value #MAX_TABLES_OF_A_CLASS} tables of a class are kept by name. A
 * document of a further table is recognised by its {@link StoredLayout}, which names the class that has written it. The size of this object
 * therefore depends only on the number of classes.
 */
@InternalApi
public final class TableClasses {

    static final int MAX_TABLES_OF_A_CLASS = 256;

    private record Table(String space, String name) {}

    private record Use(TableIds<?> ids, Policy<?> policy) {}

    private final Map<Table, List<Use>> byTable = new ConcurrentHashMap<>();

    /* guarded by this object */
    private final Map<List<Class<?>>, Integer> tablesByClasses = new HashMap<>();

    private volatile List<Use> ofFurtherTables = List.of();

    /** Creates an instance without tables. */
    public TableClasses() {}

    /**
     * Notes that a table has been opened.
     *
     * @param space the name of its space, or an empty text
     */
    public void add(String space, String name, TableIds<?> ids, Policy<?> policy) {
        Table table = new Table(space, name);
        if (!isKnown(table, ids, policy)) {
            addNew(table, new Use(ids, policy));
        }
    }

    private synchronized void addNew(Table table, Use use) {
        if (isKnown(table, use.ids, use.policy)) {
            return;
        }
        int tables = tablesByClasses.merge(List.of(use.ids.type(), use.policy.type()), 1, Integer::sum);
        if (tables > MAX_TABLES_OF_A_CLASS) {
            ofFurtherTables = with(ofFurtherTables, use);
        } else {
            byTable.put(table, with(byTable.getOrDefault(table, List.of()), use));
        }
    }

    private boolean isKnown(Table table, TableIds<?> ids, Policy<?> policy) {
        return has(byTable.getOrDefault(table, List.of()), ids, policy) || has(ofFurtherTables, ids, policy);
    }

    private static boolean has(List<Use> uses, TableIds<?> ids, Policy<?> policy) {
        for (int index = 0; index < uses.size(); index++) {
            if (uses.get(index).policy.type() == policy.type()
                    && uses.get(index).ids.type() == ids.type()) {
                return true;
            }
        }
        return false;
    }

    private static List<Use> with(List<Use> uses, Use use) {
        return Stream.concat(uses.stream(), Stream.of(use)).toList();
    }

    /** Returns the classes of the tables that have the document with a name. */
    public List<Policy<?>> classesOf(String space, String name, Document document) {
        int slash = byTable.isEmpty() ? -1 : name.lastIndexOf('/');
        if (slash < 0 || slash == name.length() - 1) {
            return List.of();
        }
        List<Use> uses = new ArrayList<>(byTable.getOrDefault(new Table(space, name.substring(0, slash)), List.of()));
        for (Use use : ofFurtherTables) {
            if (StoredLayout.of(document.layouts()).hasOutermost(use.policy.type())) {
                uses.add(use);
            }
        }
        List<Policy<?>> classes = new ArrayList<>(uses.size());
        for (Use use : uses) {
            if (use.ids.idOf(name.substring(slash + 1)).isPresent()) {
                classes.add(use.policy);
            }
        }
        return classes;
    }
}
