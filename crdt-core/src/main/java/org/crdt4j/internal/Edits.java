// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Field;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Tells an edit from the traces of looking at a value. Only what the codec stores counts, and a field does not count if the {@link Getters}
 * of either value give it the content that it has in the other. An unchanged bean or array is compared without allocation. Thread-safe.
 */
public class Edits {

    /** Compares the values of any codec. */
    public static final Edits WITHOUT_CODEC = new Edits(type -> false, false);

    final Registrations classes;

    /* A twin began as a copy of the other value. Of two unrelated values, the transient fields may be all that a codec tells apart. */
    private final boolean isOfTwins;

    Edits(Registrations classes, boolean isOfTwins) {
        this.classes = classes;
        this.isOfTwins = isOfTwins;
    }

    /** Returns a comparison of any two values of one codec. */
    public static Edits of(Registrations classes) {
        return new Edits(classes, false);
    }

    /** Returns a comparison of twins with the contents that were stored for them. */
    static Edits ofTwins(Registrations classes) {
        return new Edits(classes, true);
    }

    /** Returns whether two values have the same content, apart from the traces of looking at either. */
    public final boolean areSame(@Nullable Object one, @Nullable Object other) {
        try {
            return Contents.areSame(one, other, 0, this);
        } catch (ConcurrentModificationException
                | NoSuchElementException
                | IndexOutOfBoundsException beingChanged) { // by another thread
            return false;
        }
    }

    /** Is called when a comparison has to run getters, which is too slow to be repeated at each write. */
    void noteGetters() {}

    /** Returns whether a record is compared by its fields, which allocates nothing. Otherwise its accessors count. */
    final boolean comparesFieldsOfRecords() {
        return isOfTwins;
    }

    /** Compares two instances of one class of the application. */
    final boolean areSame(Object one, Object other, InstanceFields fields, int depth) {
        if (fields.areAll() && fields.haveSameValues(one, other) && fields.shareUnstoredFields(one, other)) {
            return true;
        }
        Object written = writtenFor(one);
        if (written != null) {
            return Contents.areSame(written, writtenFor(other), depth, this);
        }
        Looks looks = null;
        for (int index = 0; index < fields.stored().size(); index++) {
            Field field = fields.stored().get(index);
            if (!isSame(field, one, other, depth)) {
                looks = looks != null ? looks : new Looks(one, other, depth);
                if (RecordType.isRecord(one.getClass()) || !looks.explain(field)) {
                    return false;
                }
            }
        }
        if (hasOnlyStoredState(one, other, fields) || one.equals(other)) {
            return true;
        }
        Looks known = looks != null ? looks : new Looks(one, other, depth);
        return fields.areAll()
                && fields.unstored().stream()
                        .allMatch(field -> InstanceFields.haveSameValue(field, one, other) || known.explain(field));
    }

    /** Returns what the custom codec of a value writes. That is null without such a codec, and for a value that the codec refuses. */
    final @Nullable Object writtenFor(Object value) {
        try {
            return classes.writtenByCustomCodec(value);
        } catch (RuntimeException refused) { // the write reports this
            return null;
        }
    }

    /* An unregistered class may get a custom codec later, which can store its transient fields. */
    private boolean hasOnlyStoredState(Object one, Object other, InstanceFields fields) {
        return fields.areAll()
                && (fields.shareUnstoredFields(one, other)
                        || (isOfTwins && (!fields.hasEquals() || classes.isRegistered(one.getClass()))));
    }

    private boolean isSame(Field field, Object one, Object other, int depth) {
        return field.getType().isPrimitive()
                ? InstanceFields.haveSameValue(field, one, other)
                : Contents.areSame(Contents.valueOf(field, one), Contents.valueOf(field, other), depth, this);
    }

    /** Two beans that differ, with the copies on which their getters have run. These are made when they are first needed. */
    private final class Looks {

        private final Object one;
        private final Object other;
        private final int depth;
        private @Nullable List<Object> atOne;
        private @Nullable List<Object> atOther;

        Looks(Object one, Object other, int depth) {
            this.one = one;
            this.other = other;
            this.depth = depth;
        }

        /* It is not enough that the getters of both lead to one content, since a getter may overwrite a field that was edited. */
        boolean explain(Field field) {
            Object first = Contents.valueOf(field, one);
            Object second = Contents.valueOf(field, other);
            if (Getters.mayChange(first, second) && (atOne != null || isFilled(field, one))) {
                atOne = atOne != null ? atOne : lookedAt(one);
                if (isSameInAny(field, atOne, other)) {
                    return true;
                }
            }
            if (!Getters.mayChange(second, first) || (atOther == null && !isFilled(field, other))) {
                return false;
            }
            atOther = atOther != null ? atOther : lookedAt(other);
            return isSameInAny(field, atOther, one);
        }

        private boolean isFilled(Field field, Object bean) {
            return !Getters.changedAmong(List.of(field), bean, classes).isEmpty();
        }

        private List<Object> lookedAt(Object bean) {
            noteGetters();
            return Getters.appliedToCopiesOf(bean, classes);
        }

        private boolean isSameInAny(Field field, List<Object> copies, Object bean) {
            return copies.stream().anyMatch(copy -> isSame(field, copy, bean, depth));
        }
    }
}
