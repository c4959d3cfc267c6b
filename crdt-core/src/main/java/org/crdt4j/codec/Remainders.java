// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import org.crdt4j.internal.InstanceNotes;
import org.jspecify.annotations.Nullable;

/**
 * The stored parts of records that have no component here, kept by identity for as long as the record instance is in use. Thread-safe.
 *
 * <p>A replica has to pass on components that it does not know, and a record has no place for them. A modified copy is a new instance and
 * therefore counts as written here.
 */
final class Remainders extends InstanceNotes<Remainders.Remainder> {

    /**
     * The unknown parts of one record.
     *
     * @param parts the stored bytes by position, null where a component holds the whole value
     * @param items the number of items that they count towards the limit of a message
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Remainder(byte @Nullable [][] parts, int items) {}
}
