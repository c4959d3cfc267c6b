// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.document.Document;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.listen.FrozenDocuments;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.jspecify.annotations.Nullable;

/**
 * The frozen documents of a table, which all of its indexes and listeners share. A writer only notes a name, and the next reader freezes that
 * document. No code of the application runs here. Guarded by the replica's lock, except for {@link #current} and the thread-safe fields.
 */
final class TableImage {

    /** The number of objects that a step visits, unless writers are faster than that. */
    static final int PORTION = 500;

    private static final int MIN_PERIOD = 1_024;

    private record Current(SortedTree<String, RecordVersion> documents, List<ClassLayout> layouts) {}

    final String prefix;
    final List<LivePages<?, ?, ?>> pages = new ArrayList<>(0);
    final RecentReaders readers = new RecentReaders();

    /** The number of threads that are bringing this up to date. A reset would make them begin again. */
    final AtomicInteger catchingUp = new AtomicInteger();

    private SortedTree<String, RecordVersion> documents = SortedTree.empty();
    private Set<String> noted = new LinkedHashSet<>();

    /* the descriptions of classes with which the documents were frozen; null until the first scan begins */
    private @Nullable List<ClassLayout> layouts;

    /* the name with which the scan goes on; null once it is complete */
    private @Nullable String scanned;

    /* the size of the last step, if that has left work; otherwise 0 */
    private int lastPortion;
    private int notesSinceStep;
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

    /** Returns what this holds beside the replica's data, for a measurement of the heap. */
    List<Object> retained() {
        return List.of(documents, noted, readers);
    }

    /** Notes a document before its change. Returns true each time that a quarter of the table has changed. */
    boolean note(String name) {
        if (layouts == null) {
            return false;
        }
        current = null;
        if (!noted.add(name)) {
            return false;
        }
        notesSinceStep++;
        if (++notesOfPeriod <= Math.max(MIN_PERIOD, documents.size() / 4)) {
            return false;
        }
        notesOfPeriod = 0;
        return true;
    }

    /** Frees all documents, and takes no notes until the next step. */
    void reset() {
        current = null;
        layouts = null;
        scanned = prefix;
        lastPortion = 0;
        documents = SortedTree.empty();
        noted = new LinkedHashSet<>();
        readers.clear();
    }

    /** Freezes some documents. Returns all of them if they are up to date now, and otherwise null. */
    @SuppressWarnings("ReferenceEquality") // each new description gives a new list
    @Nullable
    SortedTree<String, RecordVersion> step(ObjectStore objects, List<ClassLayout> present) {
        if (layouts != present) {
            reset();
            layouts = present;
        }
        lastPortion = nextPortion();
        notesSinceStep = 0;
        int left = scan(objects, lastPortion);
        for (Iterator<String> names = noted.iterator(); left > 0 && names.hasNext(); left--) {
            freeze(names.next(), objects);
            names.remove();
        }
        if (scanned != null || !noted.isEmpty()) {
            return null;
        }
        lastPortion = 0;
        noted = new LinkedHashSet<>(); // its table has the size of the most notes
        current = new Current(documents, present);
        return documents;
    }

    /* A portion grows only while writers would otherwise keep up with it. A new name can be visited twice, by the scan and for its note. */
    private int nextPortion() {
        return Math.max(PORTION, Math.min(2 * lastPortion, 4 * notesSinceStep));
    }

    /* Returns what is left of a portion. ObjectStore.startingWith would first compute the fingerprints of all changed objects. */
    private int scan(ObjectStore objects, int portion) {
        String from = scanned;
        if (from == null) {
            return portion;
        }
        int left = portion;
        for (ObjectEntry<?, ?, ?> entry : objects.between(from, "")) {
            String name = entry.name();
            if (!name.startsWith(prefix)) {
                break;
            } else if (left == 0) {
                scanned = name;
                return 0;
            } else if (name.indexOf('/', prefix.length()) < 0) {
                freeze(name, objects);
            }
            left--;
        }
        scanned = null;
        return left;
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
        return documents.valueAt(rank).isSameAs(frozen)
                ? documents
                : documents.withValueAt(rank, new RecordVersion(frozen));
    }
}
