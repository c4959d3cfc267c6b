// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.crdt4j.platform.ObjectSizes;
import org.jspecify.annotations.Nullable;

/**
 * The twins that one document shows. A document stores a private copy of each array, bean or other mutable value, the original. The
 * application has its twin: the object that it wrote, or a copy that a read has made. So a write finds a change in place by comparing the two.
 *
 * <ol>
 *   <li>A read replaces each original by its twin, with {@link #shown}.
 *   <li>A write first puts the stored content in the place of each changed twin in the earlier record, with {@link ChangesInPlace}.
 *   <li>It then compares the two records as usual, and copies what differs, with {@link StoredCopies}.
 * </ol>
 *
 * <p>A write that finds a changed twin raises the {@link #version} of the documents that show it, so their reads need no comparison.
 * Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // a value that needs no copy stays the same object
public final class Twins {

    /* a pair with its share of the table */
    private static final long HEAP_OF_A_PAIR = ObjectSizes.scaled(72);

    private static final long NOT_SHARING = -1;

    /* One count serves all twins that several documents show, so that a template needs no list of them. */
    private static final AtomicLong CHANGES_OF_SHARED = new AtomicLong();

    private final @Nullable TwinOwner owner;
    private final AtomicLong changes = new AtomicLong();
    private volatile long sharesSince = NOT_SHARING;

    /** Creates the twins of a document, whose owner is null unless it is in a replica. */
    public Twins(@Nullable TwinOwner owner) {
        this.owner = owner;
        if (owner != null) {
            owner.noteUse();
        }
    }

    /** Returns a stored value with a twin in the place of each mutable part. The document is asked for only if there is such a part. */
    public static Object shown(Object stored, Supplier<Twins> document, Registrations classes) {
        return new Reading(document, classes).whole(stored, false);
    }

    /** Returns a value with a new copy of each mutable part that is no twin. */
    public static Object withOthersCopied(Object value, Registrations classes) {
        return new ValueCopier(classes, ValueCopier.Purpose.COPY) {
            @Override
            Object replacementOf(Object part, boolean isGeneral) throws ReflectiveOperationException {
                return PairTable.ALL.ofTwin(part) != null ? part : super.replacementOf(part, isGeneral);
            }
        }.whole(value, false);
    }

    /** Returns the heap that is kept for an object because it is a twin, apart from the object and its original. */
    public static long heapFor(Object object) {
        boolean isNone = PairTable.ALL.isEmpty() || Mutability.of(object) == Mutability.IMMUTABLE;
        return isNone || PairTable.ALL.ofTwin(object) == null ? 0 : HEAP_OF_A_PAIR;
    }

    /** Returns a number that grows when the records that were read from the document may contain a changed twin. */
    public long version() {
        long since = sharesSince;
        return changes.get() + (since == NOT_SHARING ? 0 : CHANGES_OF_SHARED.get() - since);
    }

    /** Raises the version if the transaction of a context fails, since it may have changed twins that no write has seen. */
    public void outdateOnRollback(Object context) {
        if (context instanceof Tentative transaction) {
            transaction.onRollback(this::outdateReads);
        }
    }

    boolean belongsTo(TwinOwner other) {
        return owner == other;
    }

    synchronized void noteSharing() {
        if (sharesSince == NOT_SHARING) {
            sharesSince = CHANGES_OF_SHARED.get();
        }
    }

    void outdateReads() {
        changes.incrementAndGet();
    }

    static void outdateSharedReads() {
        CHANGES_OF_SHARED.incrementAndGet();
    }

    /** Returns whether a value needs no twin, because it equals every other that holds the same twins. */
    static boolean isOnlyHolder(Object value) {
        return value instanceof Optional || Mutability.of(value).isReadOnlyContainer();
    }

    /** Replaces originals by their twins, and makes those that are missing or changed. */
    private static final class Reading extends ValueCopier {

        private final Supplier<Twins> document;
        private final Edits edits;

        Reading(Supplier<Twins> document, Registrations classes) {
            super(classes, Purpose.COPY);
            this.document = document;
            this.edits = Edits.ofTwins(classes);
        }

        @Override
        Object replacementOf(Object original, boolean isGeneral) throws ReflectiveOperationException {
            if (isOnlyHolder(original)) {
                return super.replacementOf(original, false);
            }
            Pair pair = PairTable.ALL.ofOriginal(original);
            Object known = pair == null || pair.isRetired() ? null : pair.get();
            if (pair != null && known != null) {
                if (edits.areSame(original, known)) {
                    useWithItsParts(known, document.get(), classes);
                    return known;
                }
                pair.retire();
            }
            Object twin = super.replacementOf(original, false);
            if (twin != original) {
                PairTable.ALL.add(twin, KeptValue.of(original, classes), document.get());
            }
            return twin;
        }
    }

    /** Notes that the reads of a document can contain an unchanged twin, and so the twins within it. */
    static void useWithItsParts(Object twin, Twins document, Registrations classes) {
        Pair outer = PairTable.ALL.ofTwin(twin);
        if (outer != null && !outer.isUsedBy(document)) {
            Pieces.forEach(
                    twin,
                    piece -> {
                        Pair pair = PairTable.ALL.ofTwin(piece);
                        if (pair != null) {
                            pair.useIn(document, classes);
                        }
                    },
                    0);
        }
    }
}
