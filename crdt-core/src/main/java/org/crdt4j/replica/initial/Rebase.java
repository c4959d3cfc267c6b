// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.initial;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.document.Document;
import org.crdt4j.document.Field;
import org.crdt4j.replica.past.Restoring;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the changes that a user has made to initial content on other content of the same object, which shares no dots with it.
 *
 * <p>Two copies of the initial content are edited until they have the user's value and the other value. The type merges them as it merges any
 * concurrent edits, and the user's writes are the later ones.
 */
public final class Rebase {

    private Rebase() {}

    /**
     * Returns an object with the merged value. The type has dots.
     *
     * @param initial the state that the user began with
     * @param edited the state with the user's changes
     * @param other the state that they are to be repeated on
     */
    public static <T extends Crdt<D, C>, D extends Delta<D>, C> T merged(
            CrdtType<T, D, C> type, D initial, D edited, D other) {
        T base = copy(type, 1, initial);
        T theirs = copy(type, 2, other);
        T mine = copy(type, 3, edited);
        align((CausalCrdt<?, ?>) base, (CausalCrdt<?, ?>) mine, (CausalCrdt<?, ?>) theirs);
        T towardsTheirs = copy(type, 4, base.state());
        T towardsMine = copy(type, 5, base.state());
        Restoring.restore(towardsTheirs, theirs);
        Restoring.restore(towardsMine, mine);
        towardsMine.join(towardsTheirs.state());
        return towardsMine;
    }

    private static <T extends Crdt<D, C>, D extends Delta<D>, C> T copy(CrdtType<T, D, C> type, int number, D state) {
        T copy = type.create(InitialEvents.context(InitialIds.common(number), number));
        copy.join(state);
        return copy;
    }

    /* A merge would take the differences between two sets of defaults for edits. Two such edits must not win against the user: a default in a
     * place that the user has cleared or overwritten, and the absence of a field that the user has changed. */
    private static void align(CausalCrdt<?, ?> base, @Nullable CausalCrdt<?, ?> mine, CausalCrdt<?, ?> theirs) {
        if (base instanceof Document fields && theirs instanceof Document others) {
            alignFields(fields, (Document) mine, others);
        } else if ((mine == null || writersOf(mine).stream().noneMatch(InitialIds::isInitial))
                && !writersOf(base).isEmpty()
                && hasOnlyDefaults(theirs)) {
            var unusedOfBase = base.removeAll();
            var unusedOfTheirs = theirs.removeAll();
        }
    }

    private static void alignFields(Document base, @Nullable Document mine, Document theirs) {
        for (Field field : List.copyOf(theirs.keys())) {
            boolean isRemoved = mine == null
                    || mine.keys().isEmpty()
                    || (base.keys().contains(field) && !mine.keys().contains(field));
            if (isRemoved && hasOnlyDefaults(theirs.field(field).orElseThrow())) {
                theirs.at(field.name()).removeOnly(field.kind());
            }
        }
        for (Field field : List.copyOf(base.keys())) {
            CausalCrdt<?, ?> was = base.field(field).orElseThrow();
            CausalCrdt<?, ?> is = mine == null ? null : mine.field(field).orElse(null);
            if (is != null && is.value().equals(was.value())) {
                continue;
            }
            if (theirs.keys().contains(field)) {
                base.updateField(field, inBase -> theirs.updateField(field, inTheirs -> align(inBase, is, inTheirs)));
            } else if (is != null) {
                theirs.updateField(field, inTheirs -> Restoring.restore(inTheirs, was));
            }
        }
    }

    private static boolean hasOnlyDefaults(CausalCrdt<?, ?> object) {
        return writersOf(object).stream().allMatch(InitialIds::isInitial);
    }

    private static Set<ReplicaId> writersOf(CausalCrdt<?, ?> object) {
        Set<ReplicaId> writers = new HashSet<>();
        object.forEachVisibleDot((origin, event) -> writers.add(origin));
        return writers;
    }
}
