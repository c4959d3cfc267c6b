// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.crdt4j.codec.ForeignClasses;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.listen.FrozenDocuments;
import org.crdt4j.replica.listen.Listeners;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.Visibility;
import org.crdt4j.replica.write.Draft;
import org.crdt4j.replica.write.ReplicaLock;
import org.jspecify.annotations.Nullable;

/** What a replica has built for indexes. Each part lives as long as a handle or a subscription needs it, and is read. Thread-safe. */
public final class TableIndexes {

    private static final int BUILDS_BEFORE_WARNING = 16;

    private final ObjectStore objects;
    private final ReplicaLock lock;
    private final Listeners listeners;
    private final TableImages images;

    /* guarded by itself, under which nothing else is locked */
    private final Map<IndexDefinition<?, ?, ?>, Slot<?, ?, ?>> slots = new WeakHashMap<>();

    /* These two are guarded by the replica's lock. The second counts the first reads of indexes by their origin and their table. */
    private final Map<IndexDefinition<?, ?, ?>, LivePages<?, ?, ?>> pages = new HashMap<>();
    private final Map<Class<?>, Map<String, Long>> builds = new WeakHashMap<>();

    /* The state that an index had at its last read. */
    private static final class Slot<I, K, R> {
        final TableImage image;

        /* It only saves readers the same work. A thread that holds the replica's lock never waits for it. */
        final ReentrantLock turn = new ReentrantLock();

        /* null until it is built, and after it was freed */
        volatile @Nullable IndexState<I, K, R> state;
        volatile boolean isRead = true;
        volatile boolean isNew = true;

        Slot(TableImage image) {
            this.image = image;
        }

        /** Frees the state unless it was read since the last call, and returns whether it was. */
        boolean keepIfRead() {
            boolean wasRead = isRead || turn.isLocked();
            isRead = false;
            if (!wasRead) {
                state = null;
            }
            return wasRead;
        }
    }

    /* The listener of a table keeps its image, so that the next one shares the documents. */
    private record TableListener(TableImage image, Consumer<ObjectChange<Object>> listener)
            implements Consumer<ObjectChange<Object>> {

        @Override
        public void accept(ObjectChange<Object> event) {
            listener.accept(event);
        }
    }

    /** The caller holds the replica's lock. */
    public TableIndexes(
            ObjectStore objects, Visibility visibility, ForeignClasses classes, ReplicaLock lock, Listeners listeners) {
        this.objects = objects;
        this.lock = lock;
        this.listeners = listeners;
        images = new TableImages(objects, visibility, classes, lock, this::freeUnread);
        objects.indexedBy(this::retained);
        classes.onAdded(() -> pages.values().forEach(LivePages::queue)); // a record may have become readable
    }

    /**
     * Returns an index of the table as it is at one moment of this call.
     *
     * @param draft the transaction of the calling thread, if it has one
     */
    @SuppressWarnings("ReferenceEquality") // the trees are persistent
    public <I, K, R> IndexState<I, K, R> read(IndexDefinition<I, K, R> definition, @Nullable Draft draft) {
        Slot<I, K, R> slot = slotOf(definition);
        if (!slot.isRead) {
            slot.isRead = true;
        }
        IndexState<I, K, R> known = slot.state;
        if (draft != null) {
            return TransactionTables.of(draft).read(definition, () -> renew(definition, slot), slot.image.readers);
        } else if (known != null && known.documents == images.current(slot.image)) {
            return known;
        } else if (lock.isHeld()) {
            return renew(definition, slot);
        }
        slot.turn.lock();
        try {
            return renew(definition, slot);
        } finally {
            slot.turn.unlock();
        }
    }

    @SuppressWarnings("unchecked") // a slot has the types of its definition
    private <I, K, R> Slot<I, K, R> slotOf(IndexDefinition<I, K, R> definition) {
        synchronized (slots) {
            Slot<?, ?, ?> known = slots.get(definition);
            if (known != null) {
                return (Slot<I, K, R>) known;
            }
        }
        TableImage image = images.of(definition.prefix);
        synchronized (slots) {
            return (Slot<I, K, R>) slots.computeIfAbsent(definition, _ -> new Slot<>(image));
        }
    }

    private <I, K, R> IndexState<I, K, R> renew(IndexDefinition<I, K, R> definition, Slot<I, K, R> slot) {
        SortedTree<String, RecordVersion> documents = images.documentsOf(slot.image);
        if (slot.isNew && definition instanceof KeyIndex<?, ?, ?> index && documents.size() > TableImage.PORTION) {
            countBuild(index, documents.size());
        }
        slot.isNew = false;
        IndexState<I, K, R> known = slot.state;
        IndexState<I, K, R> start = known != null ? known : IndexState.empty();
        IndexState<I, K, R> renewed = start.of(documents, definition, slot.image.readers);
        slot.state = renewed;
        if (known == null) { // later growth comes with changes, which a host counts itself
            objects.noteKeptBytes(renewed.estimateHeap());
        }
        return renewed;
    }

    private void countBuild(KeyIndex<?, ?, ?> index, int records) {
        long count = lock.call(
                () -> builds.computeIfAbsent(index.origin, _ -> new HashMap<>()).merge(index.table, 1L, Long::sum));
        if (count >= BUILDS_BEFORE_WARNING && Long.bitCount(count) == 1) {
            IndexDefinition.LOGGER.log(
                    Level.WARNING,
                    "the same index of '" + index.table + "' was made " + count + " times, now from " + records
                            + " records: keep it in a field, and let it depend on the record only",
                    new Exception("the read that has built it"));
        }
    }

    /* Frees the indexes of a table that were not read since the last call. Returns whether any is left. */
    private boolean freeUnread(TableImage image) {
        boolean isUsed = false;
        synchronized (slots) {
            for (Map.Entry<IndexDefinition<?, ?, ?>, Slot<?, ?, ?>> each : slots.entrySet()) {
                if (each.getValue().image == image) {
                    isUsed |=
                            pages.containsKey(each.getKey()) || each.getValue().keepIfRead();
                }
            }
        }
        return isUsed;
    }

    /* The caller holds the replica's lock. */
    private List<Object> retained() {
        List<Object> parts = new ArrayList<>();
        synchronized (slots) {
            for (Slot<?, ?, ?> slot : slots.values()) {
                IndexState<?, ?, ?> state = slot.state;
                parts.addAll(slot.image.retained());
                if (state != null) {
                    parts.add(state);
                }
            }
        }
        return parts;
    }

    /**
     * Adds a listener of a table, or of a page of it. The first gets {@link FrozenDocuments}, and the second {@link IndexEntries}.
     *
     * @param fromPeer whether the first call is made like that for the change of a peer
     */
    public Subscription watch(Listeners.Interest interest, Consumer<ObjectChange<Object>> listener, boolean fromPeer) {
        if (interest.page() instanceof PageRequest<?, ?, ?> page) {
            return lock.stepping(fromPeer, () -> addPage(page, listener));
        }
        TableImage image = images.of(interest.name());
        return images.catchUp(
                image,
                portion -> lock.stepping(fromPeer, portion),
                documents -> listeners.addForTable(
                        image.prefix, FrozenDocuments.ofTable(documents), new TableListener(image, listener)));
    }

    @SuppressWarnings("unchecked") // the pages have the types of their definition
    private <I, K, R> Subscription addPage(PageRequest<I, K, R> request, Consumer<ObjectChange<Object>> listener) {
        IndexDefinition<I, K, R> definition = request.definition();
        TableImage image = slotOf(definition).image;
        LivePages<I, K, R> all = (LivePages<I, K, R>) pages.computeIfAbsent(definition, _ -> {
            LivePages<I, K, R> made = new LivePages<>(() -> read(definition, null), listeners, lock.journal);
            image.pages.add(made);
            return made;
        });
        Subscription page = all.add(request, listener);
        return () -> {
            page.close();
            lock.run(() -> {
                if (all.isEmpty()) {
                    pages.remove(definition, all);
                    image.pages.remove(all);
                }
            });
        };
    }
}
