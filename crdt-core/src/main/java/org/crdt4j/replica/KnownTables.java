// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.crdt4j.document.Policy;
import org.crdt4j.document.TableIds;

/** The classes with which the application has opened tables, so that the handle of a document knows its record. Thread-safe. */
final class KnownTables {

    private record Use(TableIds<?> ids, Policy<?> policy) {}

    private final Map<String, List<Use>> byName = new ConcurrentHashMap<>();

    static KnownTables of(ReplicaObjects objects) {
        return switch (objects) {
            case Replica replica -> replica.objects.tables;
            case RoutedObjects routed -> routed.tables;
            case Transaction tx -> tx.router != null ? tx.router.tables : tx.objects.tables;
        };
    }

    @SuppressWarnings("ReferenceEquality") // a class has one policy
    void add(String table, TableIds<?> ids, Policy<?> policy) {
        for (Use use : byName.getOrDefault(table, List.of())) {
            if (use.policy == policy) {
                return;
            }
        }
        byName.merge(
                table,
                List.of(new Use(ids, policy)),
                (known, added) -> Stream.concat(known.stream(), added.stream()).toList());
    }

    List<Policy<?>> classesOf(String document) {
        int slash = byName.isEmpty() ? -1 : document.lastIndexOf('/');
        List<Use> uses = slash < 0 || slash == document.length() - 1 ? null : byName.get(document.substring(0, slash));
        return uses == null
                ? List.of()
                : uses.stream()
                        .filter(use ->
                                use.ids.idOf(document.substring(slash + 1)).isPresent())
                        .<Policy<?>>map(Use::policy)
                        .toList();
    }
}
