// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.InvocationTargetException;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;

/**
 * The default of a parameter of a data class, which is the value of the component while its field is absent.
 *
 * <p>Such a default is an expression, such as {@code Instant.now()}, and may have another value at each read. So a write stores it as
 * an initial value even if it differs from the one that was read before, and stores a null unless the default is null too.
 *
 * @param owner the data class
 * @param part the component
 */
record KotlinDefault(RecordType owner, RecordPart part) {

    /** Returns the default, given the other components of a record. It is absent if the constructor refuses it beside these. */
    Read valueIn(Object record) {
        try {
            return new Read.Value(owner.defaultOf(part, record));
        } catch (InvocationTargetException refused) {
            return Read.None.ABSENT;
        }
    }
}
