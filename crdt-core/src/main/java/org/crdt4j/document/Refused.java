// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a document holds in the place of a record whose constructor refuses it, or of a record or a map that contains such a record. It cannot
 * be returned to the application, but a new record can be compared with it and written over it.
 *
 * @param content the list of the components' values, or the map
 * @param reason the exception for a caller that wants the record
 * @param isRemainder whether this is a data class without the field of a property that needs a value. That is left if one replica removes
 *     the record while another changes it, so it counts as absent wherever a record may be absent
 */
record Refused(Object content, IllegalStateException reason, boolean isRemainder) {

    static boolean isRemainder(@Nullable Object value) {
        return value instanceof Refused refused && refused.isRemainder;
    }

    /** Returns the content of a refused value, and any other value as it is. */
    static @Nullable Object contentOf(@Nullable Object value) {
        return value instanceof Refused refused ? refused.content : value;
    }

    /** Returns a refusal of the content if one of its parts is refused, and otherwise null. */
    static @Nullable Refused ifAny(Iterable<?> parts, Object content) {
        for (Object part : parts) {
            if (part instanceof Refused refused) {
                return new Refused(content, refused.reason, false);
            }
        }
        return null;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof Refused other && content.equals(other.content);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(content);
    }
}
