// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import org.crdt4j.document.Document;
import org.crdt4j.document.Policy;
import org.crdt4j.document.TableClasses;
import org.crdt4j.document.TableIds;

/**
 * The tables that the application has opened at one replica or in one space. Thread-safe.
 *
 * @param classes has these tables, and may have those of other spaces
 * @param space the name of the space, or an empty text
 */
record KnownTables(TableClasses classes, String space) {

    KnownTables() {
        this(new TableClasses(), "");
    }

    static KnownTables of(ReplicaObjects objects) {
        return switch (objects) {
            case Replica replica -> replica.objects.tables;
            case RoutedObjects routed -> routed.tables;
            case Transaction tx -> tx.router != null ? tx.router.tables : tx.objects.tables;
        };
    }

    void add(String table, TableIds<?> ids, Policy<?> policy) {
        classes.add(space, table, ids, policy);
    }

    List<Policy<?>> classesOf(String name, Document document) {
        return classes.classesOf(space, name, document);
    }
}
