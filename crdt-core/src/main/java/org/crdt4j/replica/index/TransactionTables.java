// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.document.Document;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.write.Draft;

/** The tables and the indexes with the changes of a transaction, which no other thread sees. They end with its draft. Guarded by the replica's lock. */
final class TransactionTables implements Consumer<String> {

    private final Draft draft;

    /* by prefix: the names that have changed since the last read, and the documents of that read */
    private final Map<String, Set<String>> noted = new HashMap<>();
    private final Map<String, SortedTree<String, RecordVersion>> tables = new HashMap<>();

    private final Map<IndexDefinition<?, ?, ?>, IndexState<?, ?, ?>> states = new WeakHashMap<>();

    private TransactionTables(Draft draft) {
        this.draft = draft;
    }

    static TransactionTables of(Draft draft) {
        if (draft.follower() instanceof TransactionTables known) {
            return known;
        }
        TransactionTables made = new TransactionTables(draft);
        draft.follow(made);
        return made;
    }

    /** Notes an object that the transaction has changed. */
    @Override
    public void accept(String name) {
        noted.computeIfAbsent(TableImages.prefixOf(name), _ -> new HashSet<>()).add(name);
    }

    /**
     * Returns an index with the changes so far.
     *
     * @param committed gives the index without them
     */
    @SuppressWarnings("unchecked") // a state has the types of its definition
    <I, K, R> IndexState<I, K, R> read(
            IndexDefinition<I, K, R> definition, Supplier<IndexState<I, K, R>> committed, RecentReaders readers) {
        IndexState<I, K, R> known = (IndexState<I, K, R>) states.get(definition);
        IndexState<I, K, R> start = known != null ? known : committed.get();
        SortedTree<String, RecordVersion> documents = tables.getOrDefault(definition.prefix, start.documents);
        for (String name : noted.getOrDefault(definition.prefix, Set.of())) {
            ObjectEntry<?, ?, ?> copy = draft.find(name);
            if (copy != null && copy.hasType(Document.type().name())) {
                documents = TableImage.with(documents, name, copy);
            }
        }
        tables.put(definition.prefix, documents);
        noted.remove(definition.prefix);
        IndexState<I, K, R> state = start.of(documents, definition, readers);
        states.put(definition, state);
        return state;
    }
}
