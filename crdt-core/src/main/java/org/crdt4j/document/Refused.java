// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a document holds in the place of a record whose constructor refuses it, or refuses a nested record that cannot be absent, or of
 * which a removal has left only a part. It cannot be returned to the application, so it is hidden wherever a record may be absent. A new record can be compared with it.
 *
 * @param content the values of the components
 * @param lacking the positions of the registers that have neither a default nor a value that this version can read
 * @param stored the positions of the components that have a field with content
 * @param reason the exception for a caller that wants the record
 * @param isRemainder whether it is known to be what a removal has left beside a concurrent edit, see {@link OptionalRecord} and {@link RemovalMarks}
 */
record Refused(
        List<@Nullable Object> content,
        BitSet lacking,
        BitSet stored,
        IllegalStateException reason,
        boolean isRemainder) {

    static boolean isRemainder(@Nullable Object value) {
        return value instanceof Refused refused && refused.isRemainder;
    }

    /** Returns whether this is a data class without the field of a property that cannot be null, at any depth. */
    boolean lacksProperty(Policy<?> policy) {
        for (int index = 0; index < content.size(); index++) {
            Component component = policy.components().get(index);
            if (content.get(index) instanceof Refused inner
                    ? inner.lacksProperty(component.nested())
                    : lacking.get(index)
                            && !stored.get(index)
                            && content.get(index) == null
                            && component.excludesNull()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the content of a refused value, and any other value as it is. */
    static @Nullable Object contentOf(@Nullable Object value) {
        return value instanceof Refused refused ? refused.content : value;
    }

    /** Returns a value that was read, and throws the reason if it is refused. */
    static Object accepted(Object read) {
        if (read instanceof Refused refused) {
            throw refused.reason;
        }
        return read;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof Refused other && content.equals(other.content);
    }

    @Override
    public int hashCode() {
        return content.hashCode();
    }
}
