// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.codec.ForeignClasses;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.Visibility;
import org.crdt4j.replica.write.ReplicaLock;
import org.jspecify.annotations.Nullable;

/** The images of the tables of a replica. It passes the notes of writers on, and brings an image up to date in portions. Thread-safe. */
final class TableImages {

    private final ObjectStore objects;
    private final Visibility visibility;
    private final ForeignClasses classes;
    private final ReplicaLock lock;
    private final Predicate<TableImage> isInUse;

    /* Guarded by the replica's lock. Its indexes and listeners keep an image, and an image keeps its key. */
    private final Map<String, WeakReference<TableImage>> byPrefix = new WeakHashMap<>();

    /**
     * Begins to take notes. The caller holds the replica's lock.
     *
     * @param isInUse is asked each time that a quarter of a table has changed, under that lock
     */
    TableImages(
            ObjectStore objects,
            Visibility visibility,
            ForeignClasses classes,
            ReplicaLock lock,
            Predicate<TableImage> isInUse) {
        this.objects = objects;
        this.visibility = visibility;
        this.classes = classes;
        this.lock = lock;
        this.isInUse = isInUse;
        objects.watch(this::note);
    }

    /** Returns the prefix of the table whose record a name could be. */
    static String prefixOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    /** Returns the image of a table, which lasts as long as a caller keeps it. */
    TableImage of(String prefix) {
        return lock.call(() -> {
            TableImage known = find(prefix);
            if (known != null) {
                return known;
            }
            TableImage image = new TableImage(prefix);
            byPrefix.remove(prefix); // the entry has to have the very key of the image
            byPrefix.put(prefix, new WeakReference<>(image));
            return image;
        });
    }

    private @Nullable TableImage find(String prefix) {
        WeakReference<TableImage> reference = byPrefix.get(prefix);
        return reference == null ? null : reference.get();
    }

    /* An image that is not read would keep the old versions of all changed records. Building it again costs a few times as much as catching up. */
    private void note(String name) {
        TableImage image = byPrefix.isEmpty() ? null : find(prefixOf(name));
        if (image == null) {
            return;
        }
        if (image.note(name) && !isInUse.test(image) && image.catchingUp.get() == 0) {
            image.reset();
        }
        image.pages.forEach(LivePages::queue);
    }

    /** Returns the present documents of an image if no change is pending, and otherwise null. This needs no lock. */
    @Nullable
    SortedTree<String, RecordVersion> current(TableImage image) {
        return image.current(classes.all());
    }

    /** Returns the documents of an image at one moment of this call. */
    SortedTree<String, RecordVersion> documentsOf(TableImage image) {
        SortedTree<String, RecordVersion> known = current(image);
        return known != null ? known : catchUp(image, lock::reading, documents -> documents);
    }

    /**
     * Brings an image up to date, while writers go on between the portions.
     *
     * @param underLock runs a portion under the replica's lock
     * @param atEnd gets the present documents, in the hold of the last portion
     */
    <T> T catchUp(
            TableImage image,
            Function<Supplier<Optional<T>>, Optional<T>> underLock,
            Function<SortedTree<String, RecordVersion>, T> atEnd) {
        image.catchingUp.incrementAndGet();
        try {
            while (true) {
                Optional<T> result = underLock.apply(() -> step(image).map(atEnd));
                if (result.isPresent()) {
                    return result.get();
                } else if (!lock.isHeld()) {
                    ReplicaLock.giveWay();
                }
            }
        } finally {
            image.catchingUp.decrementAndGet();
        }
    }

    private Optional<SortedTree<String, RecordVersion>> step(TableImage image) {
        SortedTree<String, RecordVersion> documents = image.step(objects, classes.all());
        /* A read inside the update of an object has used up the note of a change that is still to come. */
        visibility.forEachClosed(entry -> note(entry.name()));
        return Optional.ofNullable(documents);
    }
}
