// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import org.crdt4j.annotation.InternalApi;

/** The service by which {@code crdt-yjs} records the edits of a document before its space is deleted, also in a process without editors. */
@InternalApi
public interface DeletionRecorder {

    /**
     * Stores the record for a space that is about to be deleted. This may block.
     *
     * @return false if the document is left without a record
     * @throws org.crdt4j.spaces.store.StoreException if the store does not answer, which fails the deletion
     */
    boolean record(Seats seats, String space);
}
