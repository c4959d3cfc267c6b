// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.journal.Journal;
import org.crdt4j.replica.listen.Listeners;
import org.jspecify.annotations.Nullable;

/**
 * The live pages of one index at one replica. They have at most one call in the queue of the listeners. It reads the index like any other
 * reader, and tells the pages whose keys have changed. The monitor guards only the collections, and a holder of the replica's lock may wait
 * for it.
 */
final class LivePages<I, K, R> {

    private final class Page {
        final PageRequest<I, K, R> request;
        final Consumer<ObjectChange<Object>> listener;
        volatile boolean isClosed;

        Page(PageRequest<I, K, R> request, Consumer<ObjectChange<Object>> listener) {
            this.request = request;
            this.listener = listener;
        }

        void tell(IndexState<I, K, R> now) {
            IndexEntries<I, R> entries = now.entriesOf(request.key()).first(request.limit());
            if (!isClosed) {
                listener.accept(new ObjectChange<>(request.definition().table, entries, false, VersionVector.empty()));
            }
        }
    }

    private final Supplier<IndexState<I, K, R>> index;
    private final Listeners listeners;
    private final Journal journal;
    private final AtomicBoolean isQueued = new AtomicBoolean();
    private final Map<K, Set<Page>> byKey = new HashMap<>();

    /* the pages that have had no call yet */
    private final Set<Page> unserved = new LinkedHashSet<>();

    /* used by the thread that calls the listeners */
    private @Nullable IndexState<I, K, R> shown;

    LivePages(Supplier<IndexState<I, K, R>> index, Listeners listeners, Journal journal) {
        this.index = index;
        this.listeners = listeners;
        this.journal = journal;
    }

    /** The caller is making a change, at whose end the first call is made. */
    synchronized Subscription add(PageRequest<I, K, R> request, Consumer<ObjectChange<Object>> listener) {
        Page page = new Page(request, listener);
        byKey.computeIfAbsent(request.key(), _ -> new LinkedHashSet<>(2)).add(page);
        unserved.add(page);
        queue();
        return () -> remove(page);
    }

    private synchronized void remove(Page page) {
        page.isClosed = true;
        unserved.remove(page);
        byKey.computeIfPresent(page.request.key(), (_, pages) -> pages.remove(page) && pages.isEmpty() ? null : pages);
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
        isQueued.set(false); // first, so that a change during the read gets a call of its own
        Set<Page> due;
        synchronized (this) {
            if (byKey.isEmpty()) {
                return;
            }
            due = new LinkedHashSet<>(unserved); // a later page must not begin with a state from before it
        }
        IndexState<I, K, R> now = index.get();
        if (!journal.isForced()) { // the state may have later changes than that of this call
            return;
        }
        Set<K> changed = shown == null ? Set.of() : now.changedKeys(shown);
        shown = now;
        synchronized (this) {
            due.forEach(unserved::remove);
        }
        changed.forEach(key -> addServed(key, due));
        due.forEach(page -> listeners.guarded(() -> page.tell(now)).run());
    }

    private synchronized void addServed(K key, Set<Page> due) {
        for (Page page : byKey.getOrDefault(key, Set.of())) {
            if (!unserved.contains(page)) {
                due.add(page);
            }
        }
    }
}
