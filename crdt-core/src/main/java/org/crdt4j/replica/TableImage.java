// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.document.Document;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.listen.FrozenDocuments;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.jspecify.annotations.Nullable;

/**
 * The frozen documents of a table, which all of its indexes share. A writer only notes a name, and the next reader freezes that document.
 * No code of the application runs here. Guarded by the replica's lock, except for {@link #current}.
 */
final class TableImage {

    private static final int MIN_PERIOD = 1_024;

    private record Current(SortedTree<String, RecordVersion> documents, List<ClassLayout> layouts) {}

    final String prefix;
    final List<LivePages<?, ?, ?>> pages = new ArrayList<>(0);

    private SortedTree<String, RecordVersion> documents = SortedTree.empty();
    private Set<String> noted = new LinkedHashSet<>();

    /* the descriptions of classes with which the documents were frozen; null until the first scan begins */
    private @Nullable List<ClassLayout> layouts;

    /* the name with which the scan goes on; null once it is complete */
    private @Nullable String scanned;

    private int notesOfPeriod;

    /* null from before a change until a reader has frozen it */
    private volatile @Nullable Current current;

    TableImage(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the present documents without a lock, or null if they have to be {@linkplain #step brought up to date}. */
    @SuppressWarnings("ReferenceEquality") // each new description gives a new list
    @Nullable
    SortedTree<String, RecordVersion> current(List<ClassLayout> present) {
        Current known = current;
        return known != null && known.layouts == present ? known.documents : null;
    }

    /** Notes a document before its change. Returns true each time that a quarter of the table has changed. */
    boolean note(String name) {
        if (layouts == null) {
            return false;
        }
        current = null;
        if (noted.add(name) && ++notesOfPeriod > Math.max(MIN_PERIOD, documents.size() / 4)) {
            notesOfPeriod = 0;
            return true;
        }
        return false;
    }

    /** Frees all documents, and takes no notes until the next step. */
    void reset() {
        current = null;
        layouts = null;
        scanned = prefix;
        documents = SortedTree.empty();
        noted = new LinkedHashSet<>();
    }

    /** Freezes some documents. Returns all of them if they are up to date now, and otherwise null. */
    @SuppressWarnings("ReferenceEquality") // each new description gives a new list
    @Nullable
    SortedTree<String, RecordVersion> step(ObjectStore objects, List<ClassLayout> present, int most) {
        if (layouts != present) {
            reset();
            layouts = present;
        }
        int left = most;
        String from = scanned;
        if (from != null) {
            /* startingWith would first compute the fingerprints of all changed objects */
            for (var entries = objects.between(from, "").iterator(); entries.hasNext(); left--) {
                String name = entries.next().name();
                if (!name.startsWith(prefix)) {
                    break;
                } else if (left == 0) {
                    scanned = name;
                    return null;
                } else if (name.indexOf('/', prefix.length()) < 0) {
                    freeze(name, objects);
                }
            }
            scanned = null;
        }
        for (Iterator<String> names = noted.iterator(); names.hasNext(); names.remove()) {
            if (left-- == 0) {
                return null;
            }
            freeze(names.next(), objects);
        }
        noted = new LinkedHashSet<>();
        current = new Current(documents, present);
        return documents;
    }

    private void freeze(String name, ObjectStore objects) {
        documents = with(documents, name, objects.peek(name, Document.type().name()));
    }

    /** Returns documents in which a name has the present state of an entry. A compaction, for example, may have left it as it was. */
    static SortedTree<String, RecordVersion> with(
            SortedTree<String, RecordVersion> documents, String name, @Nullable ObjectEntry<?, ?, ?> entry) {
        if (entry == null || entry.isEmpty()) {
            return documents.without(name);
        }
        Supplier<Document> frozen = FrozenDocuments.frozen(entry);
        int rank = documents.indexOf(name);
        if (rank < 0) {
            return documents.withEntryAt(-1 - rank, entry.name(), new RecordVersion(frozen));
        }
        return documents.valueAt(rank).document.equals(frozen)
                ? documents
                : documents.withValueAt(rank, new RecordVersion(frozen));
    }
}
