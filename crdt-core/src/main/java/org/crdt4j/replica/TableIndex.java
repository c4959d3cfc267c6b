// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.crdt4j.document.Document;
import org.crdt4j.replica.listen.Listeners;
import org.jspecify.annotations.Nullable;

/**
 * A handle of the records of a table by a key. Thread-safe. Each result shows the table at one moment during the call, and never changes.
 *
 * <pre>{@code
 * var byAgent = tickets.index(Ticket::agent, Comparator.comparing(Ticket::created));
 * List<Ticket> mine = byAgent.get("ann");
 * }</pre>
 *
 * <p>Keep an index in a field. Its first read visits the whole table, and each later one the records that have changed. It needs no closing.
 *
 * @param <I> the IDs
 * @param <K> the keys, which are immutable and compared with {@code equals}
 * @param <R> the records
 * @since 3.1.0
 */
public final class TableIndex<I, K, R> {

    private final ReplicaObjects objects;
    private final IndexDefinition<I, K, R> definition;

    TableIndex(ReplicaObjects objects, IndexDefinition<I, K, R> definition) {
        this.objects = objects;
        this.definition = definition;
    }

    /** {@return the handle of this index in a transaction, or at another replica or space} */
    public TableIndex<I, K, R> within(ReplicaObjects other) {
        return new TableIndex<>(other, definition);
    }

    /**
     * {@return the records with a key}
     *
     * @throws NullPointerException if the key is null
     * @throws UnsupportedOperationException on Kafka, where the records are spread over the shards
     */
    public IndexedRecords<I, R> get(K key) {
        checkKey(key);
        return new IndexedRecords<>(state().entriesOf(key), definition.type);
    }

    /** {@return the records of all keys that have some} The keys are in no particular order. */
    public Map<K, IndexedRecords<I, R>> snapshot() {
        Map<K, IndexedRecords<I, R>> all = new LinkedHashMap<>();
        state().forEach((key, entries) -> all.put(key, new IndexedRecords<>(entries, definition.type)));
        return Collections.unmodifiableMap(all);
    }

    /** {@return the IDs of the records that are under no key because reading them, or a function of this index, has thrown} */
    public List<I> unreadable() {
        return new IndexedRecords<>(state().unreadable(), definition.type).ids();
    }

    /**
     * Calls a listener with the first records of a key, and again whenever these differ. A slow listener may miss pages, but not the last.
     *
     * @param limit the most records of a page
     */
    @SuppressWarnings("unchecked") // the pages of this definition
    public Subscription onChange(K key, int limit, Consumer<? super IndexedRecords<I, R>> listener) {
        checkKey(key);
        Objects.requireNonNull(listener, "listener");
        if (limit < 1) {
            throw new IllegalArgumentException("a page needs a limit of at least 1: " + limit);
        }
        var _ = state(); // a first build among the calls of the listeners would delay all of them
        /* It is kept here, since the subscription may continue at another replica. */
        AtomicReference<@Nullable IndexedRecords<I, R>> shown = new AtomicReference<>();
        var request = new LivePages.Request<>(definition, key, limit);
        return access().watch(new Listeners.Interest(definition.prefix, null, true, request), event -> {
            var page = (IndexedRecords<I, R>) event.change();
            IndexedRecords<I, R> before = shown.getAndSet(page);
            if (before == null || !page.showsTheSameAs(before)) {
                listener.accept(page);
            }
        });
    }

    private static void checkKey(Object key) {
        Objects.requireNonNull(
                key, "a record with a null key is left out of an index: to find it, give it an Optional as its key");
        if (key.getClass().isArray()) {
            throw new IllegalArgumentException("an array equals no other, so it cannot be a key: take a List");
        }
    }

    private IndexState<I, K, R> state() {
        return access().readIndex(definition);
    }

    private ObjectAccess access() {
        return objects.object(definition.table, Document.type()).access();
    }
}
