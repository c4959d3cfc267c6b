// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import java.util.function.Supplier;
import org.crdt4j.document.Document;
import org.crdt4j.document.DocumentInternals;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.store.ObjectEntry;

/**
 * What a listener of records gets in place of the report of a change. It is taken under the replica's lock, in constant time for each
 * document, and read without that lock.
 *
 * @param byName the documents as they were at that moment
 * @param isComplete whether these are all documents of the listener, as at its start and at a replica that takes it over
 */
public record FrozenDocuments(SortedTree<String, Supplier<Document>> byName, boolean isComplete) {

    private static final SortedTree<String, Supplier<Document>> NONE = SortedTree.empty();

    /** Returns all documents of the listener of a table. */
    @SuppressWarnings("unchecked") // the tree is immutable
    public static FrozenDocuments ofTable(SortedTree<String, ? extends Supplier<Document>> documents) {
        return new FrozenDocuments((SortedTree<String, Supplier<Document>>) documents, true);
    }

    /** Returns all documents of the listener of one record. */
    static FrozenDocuments ofRecord(ObjectEntry<?, ?, ?> entry) {
        return new FrozenDocuments(entry.isEmpty() ? NONE : NONE.with(entry.name(), frozen(entry)), true);
    }

    static FrozenDocuments changed(ObjectEntry<?, ?, ?> entry) {
        return new FrozenDocuments(isDocument(entry) ? NONE.with(entry.name(), frozen(entry)) : NONE, false);
    }

    static boolean isDocument(ObjectEntry<?, ?, ?> entry) {
        return entry.hasType(Document.type().name());
    }

    /** Returns the present state of a document. The caller holds the replica's lock. */
    public static Supplier<Document> frozen(ObjectEntry<?, ?, ?> entry) {
        if (entry.isReadable()) {
            return entry.hold(live -> DocumentInternals.frozen((Document) live));
        }
        String name = entry.name();
        return () -> {
            throw new IncompatibleTypeException(
                    "'" + name + "' cannot be read here: unreadable() of the replica says why");
        };
    }
}
