// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.document.Document;
import org.crdt4j.document.DocumentInternals;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.store.ObjectEntry;

/**
 * What a listener of records gets in place of the report of a change. It is taken under the replica's lock, in constant time for each
 * document, and read without that lock.
 *
 * @param byName the documents as they were at that moment
 * @param isComplete whether these are all documents of the listener, as at its start and at a replica that takes it over
 */
public record FrozenDocuments(Map<String, Supplier<Document>> byName, boolean isComplete) {

    static FrozenDocuments all(Stream<ObjectEntry<?, ?, ?>> entries) {
        Map<String, Supplier<Document>> byName = new HashMap<>();
        entries.filter(entry -> isDocument(entry) && !entry.isEmpty())
                .forEach(entry -> byName.put(entry.name(), frozen(entry)));
        return new FrozenDocuments(byName, true);
    }

    static FrozenDocuments changed(ObjectEntry<?, ?, ?> entry) {
        return new FrozenDocuments(isDocument(entry) ? Map.of(entry.name(), frozen(entry)) : Map.of(), false);
    }

    private static boolean isDocument(ObjectEntry<?, ?, ?> entry) {
        return entry.hasType(Document.type().name());
    }

    /** Returns the present state of a document. The caller holds the replica's lock. */
    public static Supplier<Document> frozen(ObjectEntry<?, ?, ?> entry) {
        if (entry.isReadable()) {
            return entry.hold(live -> DocumentInternals.frozen((Document) live));
        }
        String name = entry.name();
        return () -> {
            throw new IncompatibleTypeException("'" + name + "' cannot be read here: unreadable() says why");
        };
    }
}
