// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.Comparator;
import java.util.Optional;
import org.crdt4j.map.KeyRole;
import org.crdt4j.sequence.Text;

/**
 * Recognises the deletion of a whole document beside an edit of its record, without the class. The edit {@linkplain Additions adds no written
 * dot}, and a deletion takes all of them. Other removals leave one, or else a trace that only a deletion takes.
 */
final class Deletions {

    /** The field of that trace. It has no dot and only a deleted character, so it is absent in every release. */
    static final Field NOT_DELETED = new Field(Copies.noteOf("@not-deleted"), Kind.TEXT);

    /* the limit of the JVM for the parameters of a constructor */
    private static final int MAX_COMPONENTS = 255;

    private Deletions() {}

    /** A nested document without a dot is no evidence, since paths and release 0.5.0 leave one even if the record is whole. */
    static boolean isDeleted(Document root) {
        return isPossible(root)
                && root.keys().stream()
                        .anyMatch(field ->
                                !root.hasDot(field) && (field.kind() != Kind.DOCUMENT || root.isMarked(field)));
    }

    /** Returns whether a document lacks all that a deletion takes. */
    static boolean isPossible(Document root) {
        return !root.hasWrittenField() && !root.frozenStore().containsKey(NOT_DELETED);
    }

    /** Returns the register whose loss shows a deletion beside an edit of a nested part. */
    static Optional<Field> witnessIn(Document root) {
        return root.frozenStore().keys().stream()
                .limit(MAX_COMPONENTS)
                .filter(field -> field.kind().isRegister() && root.hasContent(field))
                .min(oldestFirst(root));
    }

    static void markWitness(Document root) {
        witnessIn(root).ifPresent(field -> root.mark(field, KeyRole.WITNESS));
    }

    /** Returns whether a field has the oldest written dot. Concurrent removals of all fields include the removal of that one. */
    static boolean isOldest(Document root, Field field) {
        Comparator<Field> order = oldestFirst(root);
        return root.has(field, KeyRole.WRITTEN)
                && !root.frozenStore().containsKey(NOT_DELETED)
                && root.frozenStore().keys().stream().noneMatch(other -> order.compare(other, field) < 0);
    }

    static Comparator<Field> oldestFirst(Document root) {
        return Comparator.comparingLong(root::firstWrittenEvent).thenComparing(Comparator.naturalOrder());
    }

    static void noteNotDeleted(Document root) {
        root.change(NOT_DELETED, null, text -> {
            ((Text) text).append(" ");
            ((Text) text).delete(0, 1);
        });
    }
}
