// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.IndexState.Entry;
import org.crdt4j.replica.journal.Journal;
import org.crdt4j.replica.listen.Listeners;
import org.jspecify.annotations.Nullable;

/**
 * The live pages of one index at one replica. They have at most one call in the queue of the listeners. It reads the index like any other
 * reader, and tells the pages whose keys have changed. The monitor guards only the collections.
 */
final class LivePages<I, K, R> {

    record Request<I, K, R>(IndexDefinition<I, K, R> definition, K key, int limit) {}

    private final class Page {
        final Request<I, K, R> request;
        final Consumer<ObjectChange<Object>> listener;
        volatile boolean isClosed;

        Page(Request<I, K, R> request, Consumer<ObjectChange<Object>> listener) {
            this.request = request;
            this.listener = listener;
        }
    }

    private final IndexDefinition<I, K, R> definition;
    private final Supplier<IndexState<I, K, R>> index;
    private final Listeners listeners;
    private final Journal journal;
    private final AtomicBoolean isQueued = new AtomicBoolean();
    private final Map<K, Set<Page>> byKey = new HashMap<>();
    private final Set<Page> unserved = new LinkedHashSet<>();

    /* used by the thread that calls the listeners */
    private @Nullable IndexState<I, K, R> shown;

    LivePages(
            IndexDefinition<I, K, R> definition,
            Supplier<IndexState<I, K, R>> index,
            Listeners listeners,
            Journal journal) {
        this.definition = definition;
        this.index = index;
        this.listeners = listeners;
        this.journal = journal;
    }

    /** The caller holds the replica's lock. */
    synchronized Subscription add(Request<I, K, R> request, Consumer<ObjectChange<Object>> listener) {
        Page page = new Page(request, listener);
        byKey.computeIfAbsent(request.key, _ -> new LinkedHashSet<>()).add(page);
        unserved.add(page);
        queue();
        return () -> remove(page);
    }

    private synchronized void remove(Page page) {
        page.isClosed = true;
        unserved.remove(page);
        byKey.computeIfPresent(page.request.key, (_, pages) -> pages.remove(page) && pages.isEmpty() ? null : pages);
    }

    synchronized boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** Makes sure that a call follows the present change. The caller holds the replica's lock. */
    void queue() {
        if (!isQueued.get()) {
            listeners.queue(this::serve);
            isQueued.set(true); // the call is not made before the lock is released
        }
    }

    private void serve() {
        isQueued.set(false);
        List<Page> waiting;
        synchronized (this) {
            if (byKey.isEmpty()) {
                return;
            }
            waiting = List.copyOf(unserved); // a later page must not begin with a state from before its subscription
        }
        IndexState<I, K, R> now = index.get();
        if (!journal.isForced()) { // the state may have later changes than that of this call
            return;
        }
        for (Page page : due(waiting, now)) {
            listeners.guarded(() -> tell(page, now)).run();
        }
    }

    private synchronized Set<Page> due(List<Page> waiting, IndexState<I, K, R> now) {
        Set<Page> due = new LinkedHashSet<>(waiting);
        waiting.forEach(unserved::remove);
        if (shown != null) {
            now.forEachChangedKey(shown, key -> due.addAll(byKey.getOrDefault(key, Set.of())));
        }
        due.removeIf(unserved::contains);
        shown = now;
        return due;
    }

    /* The page is a copy, so that its listener does not keep an old version of the whole key. */
    private void tell(Page page, IndexState<I, K, R> now) {
        List<Entry<I, R>> first = new ArrayList<>();
        for (var all = now.entriesOf(page.request.key).values(); all.hasNext() && first.size() < page.request.limit; ) {
            first.add(all.next());
        }
        var copy = SortedTree.ofSorted((_, _) -> -1, first, Function.identity(), Function.<Entry<I, R>>identity());
        if (!page.isClosed) {
            page.listener.accept(new ObjectChange<>(
                    definition.table, new IndexedRecords<>(copy, definition.type), false, VersionVector.empty()));
        }
    }
}
