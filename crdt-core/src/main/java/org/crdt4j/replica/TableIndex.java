// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.crdt4j.replica.index.IndexDefinition;
import org.crdt4j.replica.index.IndexEntries;
import org.crdt4j.replica.index.IndexState;
import org.crdt4j.replica.index.PageRequest;
import org.crdt4j.replica.listen.Listeners;
import org.jspecify.annotations.Nullable;

/**
 * A handle of the records of a {@linkplain ReplicatedTable#index(java.util.function.Function) table} by a key. Thread-safe. Each result is what
 * a scan of the table would have given at one moment during the call, and never changes. It has the caller's own writes, and all or nothing of
 * another thread's transaction. Nothing of an index is stored or sent.
 *
 * <pre>{@code
 * var byAgent = tickets.index(Ticket::agent, Comparator.comparing(Ticket::created));
 * List<Ticket> mine = byAgent.get("ann");
 * }</pre>
 *
 * <p>Keep an index in a field. Its first read visits the whole table, while writers go on, and each later one the records that have changed.
 * The functions of the index run on the thread that reads. A read inside a transaction or an update keeps writers waiting meanwhile.
 *
 * <p>An index needs no closing. What a replica has built for it lives as long as one of its handles or live pages. The replica also frees an
 * index that is not read while a quarter to a half of the table changes, and more than 1,024 records. The next read then builds it again.
 *
 * <p><b>The functions have to depend on the record only.</b> A key that depends on the clock, for example, stays what it was at the last change
 * of its record. If a comparator is found to have changed its order, that is logged, and the index is built again.
 *
 * <p>Each read throws {@link UnsupportedOperationException} on Kafka, where the records are spread over the shards, and
 * {@link IllegalStateException} in an upload rule. A closed replica can still be read.
 *
 * @param <I> the IDs
 * @param <K> the keys, which are immutable and compared with {@code equals}
 * @param <R> the records
 * @since 4.0.0
 */
public final class TableIndex<I, K, R> {

    private final ReplicaObjects objects;
    private final IndexDefinition<I, K, R> definition;

    TableIndex(ReplicaObjects objects, IndexDefinition<I, K, R> definition) {
        this.objects = objects;
        this.definition = definition;
    }

    /**
     * {@return the handle of this index in a transaction, or at another replica or space} All such handles share what each replica has built,
     * so one index in a field serves all spaces.
     */
    public TableIndex<I, K, R> within(ReplicaObjects other) {
        return new TableIndex<>(Objects.requireNonNull(other, "other"), definition);
    }

    /**
     * {@return the records with a key, in the order of the index and then in that of their IDs}
     *
     * @throws NullPointerException if the key is null
     * @throws IllegalArgumentException if the key is an array
     */
    public IndexedRecords<I, R> get(K key) {
        checkKey(key);
        return new IndexedRecords<>(state().entriesOf(key), definition.type);
    }

    /** {@return the records of all keys that have some} The keys are in no particular order. This takes time for each key, not for each record. */
    public Map<K, IndexedRecords<I, R>> snapshot() {
        Map<K, IndexedRecords<I, R>> all = new LinkedHashMap<>();
        state().forEach((key, entries) -> all.put(key, new IndexedRecords<>(entries, definition.type)));
        return Collections.unmodifiableMap(all);
    }

    /**
     * {@return the IDs of the records that are under no key because something has thrown, in their order} That is the
     * {@linkplain ReplicatedRecord#find read} of the record, the function for its keys, or its comparison with itself. The exception is logged,
     * and the record returns with a change that cures it.
     */
    public List<I> unreadable() {
        return new IndexedRecords<>(state().unreadable(), definition.type).ids();
    }

    /**
     * Calls a listener with the first records of a key, and again whenever these differ in their IDs or their content. A transaction causes at
     * most one call. A slow listener may miss pages, but not the last one. The threads and the guarantees are those of all listeners.
     *
     * @param limit the most records of a page; the cost of the subscription depends on it, and not on the table
     * @throws NullPointerException if the key is null
     * @throws IllegalArgumentException if the key is an array, or the limit is below 1
     * @throws IllegalStateException in a transaction, or if the replica is closed
     */
    @SuppressWarnings("unchecked") // the pages of this definition
    public Subscription onChange(K key, int limit, Consumer<? super IndexedRecords<I, R>> listener) {
        checkKey(key);
        Objects.requireNonNull(listener, "listener");
        if (limit < 1) {
            throw new IllegalArgumentException("a page needs a limit of at least 1: " + limit);
        }
        IndexState<I, K, R> unused = state(); // a first build among the calls of the listeners would delay all of them
        Class<R> type = definition.type;
        /* The last page is kept here, since the subscription may continue at another replica. */
        AtomicReference<@Nullable IndexEntries<I, R>> shown = new AtomicReference<>();
        PageRequest<I, K, R> request = new PageRequest<>(definition, key, limit);
        return access().watch(new Listeners.Interest(definition.prefix, null, true, request), event -> {
            IndexEntries<I, R> page = (IndexEntries<I, R>) event.change();
            IndexEntries<I, R> before = shown.getAndSet(page);
            if (before == null || !page.showTheSameAs(before, type)) {
                listener.accept(new IndexedRecords<>(page, type));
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
        return ReplicatedTable.accessTo(definition, objects);
    }
}
