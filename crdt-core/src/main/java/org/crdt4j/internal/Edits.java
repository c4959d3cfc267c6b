// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Field;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Tells an edit of a twin from the traces of looking at it. Only what the codec stores counts, and a field does not count if the
 * {@link Getters} fill it in the same way. An unchanged bean or array is compared without allocation. Not thread-safe.
 */
public final class Edits {

    private final Registrations classes;
    private boolean hasAskedGetters;

    /** Creates a comparison for the values of one codec. */
    public Edits(Registrations classes) {
        this.classes = classes;
    }

    /** Returns whether a value of the application has the content of a stored one, apart from the traces of looking at it. */
    public boolean isUnedited(@Nullable Object stored, @Nullable Object twin) {
        hasAskedGetters = false;
        try {
            return Contents.areSame(stored, twin, 0, this);
        } catch (ConcurrentModificationException
                | NoSuchElementException
                | IndexOutOfBoundsException beingChanged) { // by another thread
            return false;
        }
    }

    /** Returns whether the last comparison had to run getters, which is too slow to be repeated at each write. */
    boolean hasAskedGetters() {
        return hasAskedGetters;
    }

    /** Compares two instances of one class of the application. */
    boolean isUnedited(Object stored, Object twin, InstanceFields fields, int depth) {
        if (fields.areAll() && fields.haveSameValues(stored, twin) && fields.shareUnstoredFields(stored, twin)) {
            return true;
        }
        Object written = classes.writtenByCustomCodec(stored);
        if (written != null) {
            return Contents.areSame(written, classes.writtenByCustomCodec(twin), depth, this);
        }
        List<Object> lookedAt = null;
        for (int index = 0; index < fields.stored().size(); index++) {
            Field field = fields.stored().get(index);
            if (!isSame(field, stored, twin, depth)) {
                if (RecordType.isRecord(stored.getClass())
                        || !Getters.mayChange(Contents.valueOf(field, stored), Contents.valueOf(field, twin))) {
                    return false;
                }
                hasAskedGetters = true;
                lookedAt = lookedAt != null ? lookedAt : Getters.appliedToCopiesOf(stored, classes);
                if (!isSameInAny(field, lookedAt, twin, depth)) {
                    return false;
                }
            }
        }
        return hasOnlyStoredState(stored, twin, fields) || stored.equals(twin);
    }

    /* An unregistered class may get a custom codec later, which can store its transient fields. */
    private boolean hasOnlyStoredState(Object stored, Object twin, InstanceFields fields) {
        return fields.areAll()
                && (!fields.hasEquals()
                        || fields.shareUnstoredFields(stored, twin)
                        || classes.isRegistered(stored.getClass()));
    }

    private boolean isSameInAny(Field field, List<Object> copies, Object twin, int depth) {
        return copies.stream().anyMatch(copy -> isSame(field, copy, twin, depth));
    }

    private boolean isSame(Field field, Object stored, Object twin, int depth) {
        return field.getType().isPrimitive()
                ? InstanceFields.haveSameValue(field, stored, twin)
                : Contents.areSame(Contents.valueOf(field, stored), Contents.valueOf(field, twin), depth, this);
    }
}
