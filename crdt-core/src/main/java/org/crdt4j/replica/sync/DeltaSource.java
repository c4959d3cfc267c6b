// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import org.crdt4j.codec.Decoded;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;

/** Gives the deltas in the rows of pushes. It decodes them, unless it has them from an earlier check. */
public interface DeltaSource {

    /**
     * Returns the delta of a row for its object.
     *
     * @throws org.crdt4j.error.CrdtException if it cannot be decoded, or has a time that is too far ahead
     */
    <T extends Crdt<D, C>, D extends Delta<D>, C> Decoded<D> deltaOf(ObjectEntry<T, D, C> entry, Message.Row row);
}
