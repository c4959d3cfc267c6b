// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.crdt4j.codec.ForeignClasses;
import org.crdt4j.document.Document;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.listen.Listeners;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.Visibility;
import org.crdt4j.replica.write.Draft;
import org.crdt4j.replica.write.ReplicaLock;
import org.jspecify.annotations.Nullable;

/** What a replica has built for indexes. Each part lives as long as a handle or a subscription needs it, and is read. Thread-safe. */
final class TableIndexes {

    private static final int PORTION = 500;
    private static final int BUILDS_BEFORE_WARNING = 16;

    private final ObjectStore objects;
    private final Visibility visibility;
    private final ForeignClasses classes;
    private final ReplicaLock lock;
    private final Listeners listeners;

    /* guarded by itself, under which nothing else is locked */
    private final Map<IndexDefinition<?, ?, ?>, Slot<?, ?, ?>> slots = new WeakHashMap<>();

    /* The rest is guarded by the replica's lock. The slots keep an image, and an image keeps its key. */
    private final Map<String, WeakReference<TableImage>> images = new WeakHashMap<>();
    private final Map<IndexDefinition<?, ?, ?>, LivePages<?, ?, ?>> pages = new HashMap<>();
    private final Map<Class<?>, Map<String, Long>> builds = new WeakHashMap<>();
    private @Nullable InTransaction transaction;

    /* The state that an index had at its last read. */
    private static final class Slot<I, K, R> {
        final TableImage image;
        final IndexState<I, K, R> empty;

        /* It only saves readers the same work. A thread that holds the replica's lock never waits for it. */
        final ReentrantLock turn = new ReentrantLock();

        volatile IndexState<I, K, R> state;
        volatile boolean isRead = true;
        volatile boolean isNew = true;

        Slot(TableImage image, IndexState<I, K, R> empty) {
            this.image = image;
            this.empty = empty;
            state = empty;
        }
    }

    /** The caller holds the replica's lock. */
    TableIndexes(
            ObjectStore objects, Visibility visibility, ForeignClasses classes, ReplicaLock lock, Listeners listeners) {
        this.objects = objects;
        this.visibility = visibility;
        this.classes = classes;
        this.lock = lock;
        this.listeners = listeners;
        objects.watch(this::note);
    }

    private static String prefixOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    private @Nullable TableImage imageOf(String prefix) {
        WeakReference<TableImage> reference = images.get(prefix);
        return reference == null ? null : reference.get();
    }

    private void note(String name) {
        TableImage image = images.isEmpty() ? null : imageOf(prefixOf(name));
        if (image != null) {
            if (image.note(name)) {
                dropUnread(image);
            }
            image.pages.forEach(LivePages::queue);
        }
    }

    /* An index that nobody reads would keep the old versions of all changed records. Building it again costs a few times as much as catching up. */
    private void dropUnread(TableImage image) {
        boolean isUsed = false;
        synchronized (slots) {
            for (var each : slots.entrySet()) {
                if (each.getValue().image == image) {
                    isUsed |= pages.containsKey(each.getKey()) || keepIfRead(each.getValue());
                }
            }
        }
        if (!isUsed) {
            image.reset();
        }
    }

    private static <I, K, R> boolean keepIfRead(Slot<I, K, R> slot) {
        boolean isRead = slot.isRead || slot.turn.isLocked();
        slot.isRead = false;
        if (!isRead) {
            slot.state = slot.empty;
        }
        return isRead;
    }

    @SuppressWarnings("unchecked") // a slot has the types of its definition
    private <I, K, R> Slot<I, K, R> slotOf(IndexDefinition<I, K, R> definition) {
        synchronized (slots) {
            Slot<?, ?, ?> known = slots.get(definition);
            if (known != null) {
                return (Slot<I, K, R>) known;
            }
        }
        return (Slot<I, K, R>) lock.call(() -> {
            TableImage known = imageOf(definition.prefix);
            TableImage image = known != null ? known : new TableImage(definition.prefix);
            if (known == null) {
                images.remove(image.prefix); // the entry has to have this very key
                images.put(image.prefix, new WeakReference<>(image));
            }
            synchronized (slots) {
                return slots.computeIfAbsent(definition, _ -> new Slot<>(image, IndexState.empty(definition)));
            }
        });
    }

    /**
     * Returns an index of the table as it is at one moment of this call.
     *
     * @param draft the transaction of the calling thread, if it has one
     */
    @SuppressWarnings("ReferenceEquality") // the trees are persistent
    <I, K, R> IndexState<I, K, R> read(IndexDefinition<I, K, R> definition, @Nullable Draft draft) {
        Slot<I, K, R> slot = slotOf(definition);
        if (!slot.isRead) {
            slot.isRead = true;
        }
        IndexState<I, K, R> known = slot.state;
        if (draft != null) {
            return inTransaction(draft).read(definition, slot);
        } else if (known.documents() == slot.image.current(classes.all())) {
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

    private <I, K, R> IndexState<I, K, R> renew(IndexDefinition<I, K, R> definition, Slot<I, K, R> slot) {
        SortedTree<String, RecordVersion> documents = documentsOf(slot.image);
        if (slot.isNew && definition.origin != null && documents.size() > PORTION) {
            countBuild(definition, definition.origin, documents.size());
        }
        slot.isNew = false;
        IndexState<I, K, R> renewed = slot.state.of(documents, definition);
        slot.state = renewed;
        return renewed;
    }

    private void countBuild(IndexDefinition<?, ?, ?> definition, Class<?> origin, int records) {
        long count = lock.call(
                () -> builds.computeIfAbsent(origin, _ -> new HashMap<>()).merge(definition.table, 1L, Long::sum));
        if (count >= BUILDS_BEFORE_WARNING && Long.bitCount(count) == 1) {
            IndexDefinition.LOGGER.log(
                    Level.WARNING,
                    "the same index of '" + definition.table + "' was made " + count + " times, now from " + records
                            + " records: keep it in a field, and let it depend on the record only",
                    new Exception("the read that has built it"));
        }
    }

    /* Writers go on between the portions. These grow, so that they overtake the writers. */
    private SortedTree<String, RecordVersion> documentsOf(TableImage image) {
        SortedTree<String, RecordVersion> documents = image.current(classes.all());
        for (int portion = PORTION; documents == null; portion += PORTION / 100) {
            int most = portion;
            documents = lock.reading(() -> {
                SortedTree<String, RecordVersion> all = image.step(objects, classes.all(), most);
                /* A read inside the update of an object has used up the note of a change that is still to come. */
                visibility.forEachClosed(entry -> note(entry.name()));
                return all;
            });
            if (documents == null) {
                ReplicaLock.giveWay();
            }
        }
        return documents;
    }

    /** Adds a listener of a page. The caller is making a change, at whose end the first call is made. */
    @SuppressWarnings("unchecked") // the pages have the types of their definition
    <I, K, R> Subscription subscribe(LivePages.Request<I, K, R> request, Consumer<ObjectChange<Object>> listener) {
        IndexDefinition<I, K, R> definition = request.definition();
        TableImage image = slotOf(definition).image;
        var all = (LivePages<I, K, R>) pages.computeIfAbsent(definition, _ -> {
            var made = new LivePages<>(definition, () -> read(definition, null), listeners, lock.journal);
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

    private InTransaction inTransaction(Draft draft) {
        InTransaction present = transaction;
        if (present == null) {
            present = new InTransaction(draft);
            transaction = present;
        }
        return present;
    }

    /** Must be called at the end of each transaction. */
    void endTransaction() {
        transaction = null;
    }

    /* The tables and the indexes with the changes of a transaction, which no other thread sees. */
    private final class InTransaction {
        private final Draft draft;
        private final Map<String, Set<String>> noted = new HashMap<>();
        private final Map<String, SortedTree<String, RecordVersion>> tables = new HashMap<>();
        private final Map<IndexDefinition<?, ?, ?>, IndexState<?, ?, ?>> states = new WeakHashMap<>();

        InTransaction(Draft draft) {
            this.draft = draft;
            draft.follow(name ->
                    noted.computeIfAbsent(prefixOf(name), _ -> new HashSet<>()).add(name));
        }

        @SuppressWarnings("unchecked") // a state has the types of its definition
        <I, K, R> IndexState<I, K, R> read(IndexDefinition<I, K, R> definition, Slot<I, K, R> slot) {
            var known = (IndexState<I, K, R>) states.get(definition);
            IndexState<I, K, R> start = known != null ? known : renew(definition, slot);
            SortedTree<String, RecordVersion> documents = tables.getOrDefault(definition.prefix, start.documents());
            for (String name : noted.getOrDefault(definition.prefix, Set.of())) {
                ObjectEntry<?, ?, ?> copy = draft.find(name);
                if (copy != null && copy.hasType(Document.type().name())) {
                    documents = TableImage.with(documents, name, copy);
                }
            }
            tables.put(definition.prefix, documents);
            noted.remove(definition.prefix);
            IndexState<I, K, R> state = start.of(documents, definition);
            states.put(definition, state);
            return state;
        }
    }
}
